package io.carillon.connector;

import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Key;
import io.carillon.config.schema.UrlSecrets;
import io.carillon.config.schema.ValueType;
import io.carillon.config.sink.HttpConfig;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Keeps the secrets of definitions write-only. */
public final class Secrets {
    private static final String HEADERS = "http.headers.";

    /** Webhook URLs have their secrets in the path or query. */
    private static final Set<String> SECRET_URLS = Set.of("http.url", "kafka.tokenUrl");

    /** The settings that decide who can read a secret once it is sent. */
    private static final List<String> DESTINATION =
            List.of(
                    "remotes",
                    "postgres.url",
                    "http.url",
                    "http.tokenHeader",
                    "kafka.servers",
                    "kafka.sasl",
                    "kafka.tokenUrl",
                    "tls.enabled",
                    "tls.ca",
                    "tls.verifyHost");

    private Secrets() {}

    /** The settings as the API returns them. */
    public static Map<String, String> mask(ConnectorKind<?> kind, Definition<?> definition) {
        Map<String, String> masked = new TreeMap<>(definition.settings());
        masked.replaceAll(
                (path, text) -> {
                    if (isSecret(kind, path)) {
                        return UrlSecrets.MASK;
                    }
                    // Only a file can set driver options that may be secret.
                    boolean partly =
                            SECRET_URLS.contains(path)
                                    || (definition.isReadOnly() && path.equals("postgres.url"));
                    return partly ? display(kind.key(path).orElseThrow().type(), text) : text;
                });
        return masked;
    }

    /**
     * Replaces masked values with the stored ones.
     *
     * @throws InvalidDefinition if there is none, or it would be sent to another destination
     */
    public static Map<String, String> restore(
            ConnectorKind<?> kind, Map<String, String> given, @Nullable Definition<?> stored)
            throws InvalidDefinition {
        Map<String, String> restored = new TreeMap<>(given);
        List<String> kept =
                given.entrySet().stream()
                        .filter(each -> isMasked(kind, each.getKey(), each.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        Map<String, String> before = stored == null ? Map.of() : stored.settings();
        Map<String, String> shown = stored == null ? Map.of() : mask(kind, stored);
        for (String path : kept) {
            if (!Objects.equals(given.get(path), shown.get(path))) {
                throw new InvalidDefinition(
                        path + " is masked, but no matching secret is stored; give its real value");
            }
            restored.put(path, before.get(path));
        }
        for (String path : DESTINATION) {
            String standard = kind.key(path).map(Key::standard).orElse("");
            if (!kept.isEmpty()
                    && !restored.getOrDefault(path, standard)
                            .equals(before.getOrDefault(path, standard))) {
                throw new InvalidDefinition(
                        "%s has changed, and stored secrets are not sent to a new destination; give %s again"
                                .formatted(path, String.join(" and ", kept)));
            }
        }
        return restored;
    }

    /** Whether the whole value is a secret. */
    public static boolean isSecret(ConnectorKind<?> kind, String path) {
        return path.startsWith(HEADERS)
                ? HttpConfig.isSecretHeader(path.substring(HEADERS.length()))
                : kind.key(path).filter(Key::secret).isPresent();
    }

    private static boolean isMasked(ConnectorKind<?> kind, String path, String text) {
        return SECRET_URLS.contains(path)
                ? text.contains(UrlSecrets.MASK)
                : isSecret(kind, path) && text.equals(UrlSecrets.MASK);
    }

    private static <T> String display(ValueType<T> type, String text) {
        try {
            return type.display(type.parse(text));
        } catch (InvalidValue _) {
            return UrlSecrets.MASK;
        }
    }
}
