package io.carillon.config.schema;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/** The URL of a forward proxy. */
public final class ProxyUrl implements ValueType<URI> {
    public static final ProxyUrl TYPE = new ProxyUrl();

    private ProxyUrl() {}

    @Override
    public URI parse(String text) throws InvalidValue {
        try {
            URI url = new URI(text);
            if (text.matches("http://[^/@?#]+/?") && url.getPort() > 0 && url.getPort() <= 65_535) {
                return url;
            }
        } catch (URISyntaxException _) {
            // Reported below.
        }
        throw new InvalidValue(
                Types.quote(Masking.rejected(text))
                        + " is not http://HOST:PORT, without credentials or a path");
    }

    @Override
    public String format(URI value) {
        return value.toString();
    }

    @Override
    public List<String> takes() {
        return List.of("http://HOST:PORT");
    }
}
