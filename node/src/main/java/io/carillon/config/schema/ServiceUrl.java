package io.carillon.config.schema;

import static io.carillon.config.schema.Types.quote;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.function.UnaryOperator;

/** The URL of an authentication or authorization service, which must be HTTPS or local. */
public final class ServiceUrl implements ValueType<URI> {
    public static final ServiceUrl TYPE = new ServiceUrl(Masking::url);
    public static final ServiceUrl WEBHOOK = new ServiceUrl(Masking::webhookUrl);

    private final UnaryOperator<String> mask;

    private ServiceUrl(UnaryOperator<String> mask) {
        this.mask = mask;
    }

    @Override
    public URI parse(String text) throws InvalidValue {
        try {
            URI url = new URI(text);
            if (url.getHost() != null && url.getUserInfo() == null && url.getFragment() == null) {
                if ("https".equals(url.getScheme())) {
                    return url;
                }
                if ("http".equals(url.getScheme())
                        && new BindAddress(url.getHost().replaceAll("[\\[\\]]", ""), 0)
                                .isLoopback()) {
                    return url;
                }
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw new InvalidValue(
                quote(mask.apply(text))
                        + " is not a URL that starts with https://, or with http:// for this host"
                        + " only, such as https://login.example.org/keys");
    }

    @Override
    public String format(URI value) {
        return value.toString();
    }

    @Override
    public String display(URI value) {
        return mask.apply(format(value));
    }

    @Override
    public List<String> takes() {
        return List.of("https://HOST...", "http://HOST... of this host");
    }
}
