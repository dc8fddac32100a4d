package io.carillon.api.cli.connect;

import io.carillon.text.HomePath;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node to call, and how. Settings that are not given are empty.
 *
 * @param address HOST:PORT, or HOST for the port that nodes have unless they are told another
 * @param tokenFile that holds a bearer token
 * @param ca PEM file of the authority that signed the node's certificate; the system's if empty
 * @param certificate PEM file of the caller's certificate
 * @param key PEM file of its private key
 * @param tls true also if a file for it is given
 */
public record Target(
        String address, String tokenFile, String ca, String certificate, String key, boolean tls) {
    private static final String HOST = "127.0.0.1";
    private static final int PORT = 9883;

    /** Without the brackets that keep its colons from that of the port. */
    private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*");

    static final Target NONE = new Target("", "", "", "", "", false);

    public Target {
        tokenFile = HomePath.expand(tokenFile);
        ca = HomePath.expand(ca);
        certificate = HomePath.expand(certificate);
        key = HomePath.expand(key);
        tls |= !ca.isEmpty() || !certificate.isEmpty();
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS,
                    "a certificate and its private key must be specified together");
        }
    }

    /** These settings where they are given, and those of the other elsewhere. */
    public Target or(Target other) {
        return new Target(
                address.isEmpty() ? other.address : address,
                tokenFile.isEmpty() ? other.tokenFile : tokenFile,
                ca.isEmpty() ? other.ca : ca,
                certificate.isEmpty() ? other.certificate : certificate,
                key.isEmpty() ? other.key : key,
                tls || other.tls);
    }

    /** The same, also for calls from another folder. */
    public Target withWholePaths() {
        return new Target(
                address, whole(tokenFile), whole(ca), whole(certificate), whole(key), tls);
    }

    private static String whole(String path) {
        return path.isEmpty() ? path : Path.of(path).toAbsolutePath().normalize().toString();
    }

    /**
     * The same with an address that is whole: without one the node of this host is meant.
     *
     * @throws Problem if it is a URL
     */
    public Target complete() {
        if (address.startsWith("http:") || address.startsWith("https:")) {
            throw new Problem(
                    Problem.Kind.WRONG_ARGUMENTS,
                    address + " is not HOST:PORT, such as broker.example.org:" + PORT);
        }
        String host = address.isEmpty() ? HOST : address;
        if (IPV6.matcher(host).matches()) {
            host = "[" + host + "]";
        }
        boolean hasPort = host.indexOf(':', host.lastIndexOf(']') + 1) >= 0;
        return new Target(hasPort ? host : host + ":" + PORT, tokenFile, ca, certificate, key, tls);
    }

    /** True if the node is on this host, as far as the address tells. */
    boolean isThisHost() {
        return address.startsWith("127.")
                || address.startsWith("localhost:")
                || address.startsWith("[::1]:");
    }

    static Target of(Map<?, ?> values) {
        return new Target(
                text(values.get("address")),
                text(values.get("tokenFile")),
                text(values.get("ca")),
                text(values.get("certificate")),
                text(values.get("key")),
                text(values.get("tls")).equalsIgnoreCase("true"));
    }

    Map<String, Object> toMap() {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("address", address);
        values.put("tokenFile", tokenFile);
        values.put("ca", ca);
        values.put("certificate", certificate);
        values.put("key", key);
        values.values().removeIf(""::equals);
        if (tls) {
            values.put("tls", true);
        }
        return values;
    }

    /**
     * A plain value of the file as text; empty if there is none.
     *
     * @throws Problem if it is a list or a map
     */
    static String text(@Nullable Object value) {
        if (value instanceof Collection || value instanceof Map) {
            throw new Problem("expected a name, address or file, but found a list or map");
        }
        return value == null ? "" : value.toString();
    }
}
