package io.carillon.topic;

import io.carillon.mqtt.packet.Topic;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The filters that differ only in one level, which is their subscriber's client ID.
 *
 * @param filter has {@code +} at that level
 * @param idLevel counted from 0
 */
public record RouteTemplate(String filter, int idLevel) {
    private static final int FILTER_CHARS_MAX = 512;

    /**
     * Null unless the filter has the client ID as a level, and another literal level. Without one,
     * the template would match unrelated topics.
     */
    public static @Nullable RouteTemplate of(String filter, String clientId) {
        if (filter.length() > FILTER_CHARS_MAX
                || filter.startsWith("$")
                || !isLiteral(clientId)
                || !filter.contains(clientId)) {
            return null;
        }
        List<String> levels = Arrays.asList(filter.split("/", -1));
        int idLevel = levels.indexOf(clientId);
        if (idLevel < 0) {
            return null;
        }
        levels.set(idLevel, "+");
        return levels.stream().anyMatch(RouteTemplate::isLiteral)
                ? new RouteTemplate(String.join("/", levels), idLevel)
                : null;
    }

    /** The client whose filter would match the topic, or null. */
    public @Nullable String clientIdOf(Topic topic) {
        return clientIdOf(topic.name(), true);
    }

    /** The client that would have exactly this filter, or null. */
    public @Nullable String ownerOf(String ownFilter) {
        return clientIdOf(ownFilter, false);
    }

    private @Nullable String clientIdOf(String path, boolean isTopic) {
        int at = 0;
        int idFrom = 0;
        int idTo = 0;
        for (int i = 0, level = 0; i < filter.length(); i++) {
            char wanted = filter.charAt(i);
            if (isTopic && (wanted == '#' || (at == path.length() && filter.startsWith("/#", i)))) {
                at = path.length();
                break;
            } else if (wanted == '+' && (isTopic || level == idLevel)) {
                int slash = path.indexOf('/', at);
                int end = slash < 0 ? path.length() : slash;
                if (level == idLevel) {
                    idFrom = at;
                    idTo = end;
                }
                at = end;
            } else if (at == path.length() || path.charAt(at++) != wanted) {
                return null;
            } else if (wanted == '/') {
                level++;
            }
        }
        if (at < path.length() || path.startsWith("$")) {
            return null;
        }
        String id = path.substring(idFrom, idTo);
        return isLiteral(id) ? id : null;
    }

    private static boolean isLiteral(String level) {
        return !level.isEmpty() && !level.equals("+") && !level.equals("#");
    }

    /** As in an ACL pattern: {@code dev/%c/cmd/#}. */
    @Override
    public String toString() {
        String[] levels = filter.split("/", -1);
        levels[idLevel] = "%c";
        return String.join("/", levels);
    }
}
