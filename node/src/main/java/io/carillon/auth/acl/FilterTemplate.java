package io.carillon.auth.acl;

import io.carillon.auth.Attributes;
import io.carillon.auth.Identity;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.TopicFilter;
import io.carillon.topic.TopicSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A topic filter with placeholders for a client's user name, ID and attributes. Immutable.
 *
 * <p>Clients choose their names, which may hold what has a meaning in filters. That must neither
 * give them more nor free them from what is denied: a filter for a rule that allows takes only
 * names that are a part of one level, and one for a rule that denies takes them all.
 */
public final class FilterTemplate {
    static final Pattern PLACES =
            Pattern.compile(
                    "%u|%c|\\$\\{username}|\\$\\{clientid}|\\$\\{attr\\.("
                            + Attributes.NAME
                            + ")}");
    private static final Set<String> USER = Set.of("%u", "${username}");

    private final String text;

    /** What stands before the first place: all of it if there is none. */
    private final String start;

    private final List<Part> rest;

    /** Whether the rule is one that allows. */
    private final boolean allows;

    /** What all topics that it matches begin with, whoever it is about. */
    private final String common;

    /** A placeholder, and the text up to the next one. */
    private record Part(boolean isUser, @Nullable String attribute, String textBehind) {}

    private FilterTemplate(String text, String start, List<Part> rest, boolean allows) {
        this.text = text;
        this.start = start;
        this.rest = List.copyOf(rest);
        this.allows = allows;
        String common = common(start);
        // A wildcard in a name takes the whole level that the name is in.
        this.common = allows || rest.isEmpty() ? common : parent(common);
    }

    /**
     * A filter as it stands.
     *
     * @throws InvalidTopic if it is none, or that of a shared subscription
     */
    static FilterTemplate plain(String text) {
        check(text);
        return verbatim(text);
    }

    /** A filter without placeholders, which may begin with {@code $share/}. */
    static FilterTemplate verbatim(String text) {
        checkLevels(text);
        return new FilterTemplate(text, text, List.of(), true);
    }

    /**
     * A filter with {@code %u} or {@code ${username}} and {@code %c} or {@code ${clientid}}.
     *
     * @param allows whether it is for a rule that allows, or for one that denies
     * @throws InvalidTopic if no name makes it a filter
     */
    static FilterTemplate of(String text, boolean allows) {
        check(PLACES.matcher(text).replaceAll("x"));
        return withPlaceholders(text, allows);
    }

    /** Like {@link #of(String, boolean)}, but the filter may begin with {@code $share/}. */
    public static FilterTemplate withPlaceholders(String text, boolean allows) {
        List<MatchResult> places = PLACES.matcher(text).results().toList();
        if (places.isEmpty()) {
            return verbatim(text);
        }
        checkLevels(PLACES.matcher(text).replaceAll("x"));
        List<Part> rest = new ArrayList<>();
        for (int i = 0; i < places.size(); i++) {
            MatchResult place = places.get(i);
            int end = i + 1 < places.size() ? places.get(i + 1).start() : text.length();
            rest.add(
                    new Part(
                            USER.contains(place.group()),
                            place.group(1),
                            text.substring(place.end(), end)));
        }
        return new FilterTemplate(text, text.substring(0, places.getFirst().start()), rest, allows);
    }

    private static void checkLevels(String filter) {
        // Without its $, so that wildcards may stand for the group.
        var _ = TopicFilter.of(filter.startsWith("$share/") ? filter.substring(1) : filter);
    }

    private static void check(String filter) {
        if (TopicFilter.of(filter).isShared()) {
            throw new InvalidTopic(
                    "rules apply to topics: write the filter without $share/GROUP/: " + filter);
        }
    }

    private static String common(String start) {
        int wildcard = start.indexOf('+');
        int end = wildcard < 0 ? start.length() : wildcard;
        // a/# matches a.
        return start.endsWith("#") && wildcard < 0
                ? start.substring(0, Math.max(0, start.length() - 2))
                : start.substring(0, end);
    }

    private static String parent(String topics) {
        int slash = topics.lastIndexOf('/');
        return slash < 0 ? "" : topics.substring(0, slash);
    }

    /** As the file has it. */
    String text() {
        return text;
    }

    /** True if it holds the client's id. */
    boolean namesClient() {
        return rest.stream().anyMatch(part -> !part.isUser() && part.attribute() == null);
    }

    /** True if it holds the user's name. */
    boolean namesUser() {
        return rest.stream().anyMatch(Part::isUser);
    }

    /** How many levels its filters have, for a rule that allows. */
    int levels() {
        return TopicSets.levels(text);
    }

    /** Whether a topic is matched for that client. */
    boolean matches(Subject subject, String topic) {
        if (!topic.startsWith(common)) {
            return false; // mostly, and without a filter to be made
        }
        String filter = of(subject);
        return filter != null && TopicSets.matches(filter, topic);
    }

    /** Whether it matches, for that client, a topic that the other filter matches, too. */
    boolean meets(Subject subject, String otherFilter) {
        String filter = of(subject);
        return filter != null && TopicSets.overlap(filter, otherFilter);
    }

    /**
     * The filter for a client. Null if there is none: as a name is missing, or as it would allow
     * more than a part of one level.
     */
    @Nullable String of(Subject subject) {
        if (rest.isEmpty()) {
            return text;
        }
        StringBuilder filter = new StringBuilder(start);
        boolean plain = true;
        for (Part part : rest) {
            String name =
                    part.attribute() != null
                            ? attribute(subject, part.attribute())
                            : part.isUser() ? subject.userName() : subject.clientId();
            if (name == null) {
                return null;
            }
            plain &= TopicSets.isPlain(name);
            filter.append(name).append(part.textBehind());
        }
        if (!allows) {
            return plain ? filter.toString() : withWholeWildcards(filter.toString());
        }
        if (!plain) {
            return null;
        }
        // Nobody gets at the broker's own topics by choosing a name.
        boolean becameReserved = start.isEmpty() && filter.charAt(0) == '$';
        return becameReserved ? null : filter.toString();
    }

    /** A wildcard replaces an unusable value: it voids an allow rule, and widens a deny rule. */
    private static String attribute(Subject subject, String name) {
        String value = subject.attributes().getOrDefault(name, "");
        return value.isEmpty() ? "+" : TopicSets.isPlain(value) ? value : "#";
    }

    /** The filter for an authenticated client, or null as in {@link #of(Subject)}. */
    public @Nullable String expand(Identity client) {
        return of(Subject.of(client));
    }

    /** Each level with a wildcard becomes that wildcard. Null if nothing is left of the filter. */
    private static @Nullable String withWholeWildcards(String text) {
        StringBuilder filter = new StringBuilder();
        for (String level : text.split("/", -1)) {
            if (level.indexOf('#') >= 0) {
                return filter.append('#').toString();
            }
            filter.append(level.indexOf('+') >= 0 ? "+" : level).append('/');
        }
        filter.setLength(filter.length() - 1);
        return filter.isEmpty() ? null : filter.toString();
    }
}
