package io.carillon.shard.api;

import io.carillon.mqtt.packet.Topic;
import io.carillon.record.Principal;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One queue of a sink. It is a durable session that never has a connection; what makes it a sink's
 * is kept as its user and groups, so that each leader treats it alike, whatever it is configured
 * for.
 *
 * @param index among the sink's queues, from 0 on
 * @param parallel how many of these there are
 * @param queueId like no other queue's anywhere: targets keep their positions under it
 * @param holdsBack true if publishers are refused at a full queue, false if the sink misses
 *     messages
 * @param written the position that the target last committed; 0 if unknown
 */
public record SinkSession(
        String sink,
        int index,
        int parallel,
        String queueId,
        boolean holdsBack,
        boolean paused,
        long written) {
    /** Of client ids. */
    public static final String PREFIX = "$sink/";

    private static final Pattern CLIENT_ID = Pattern.compile("\\$sink/([^/]+)/(\\d{1,3})");
    private static final Pattern USER =
            Pattern.compile("\\$sink/(\\p{XDigit}{16})/([1-9]\\d{0,2})");
    private static final String HOLDS_BACK = "holds-back";
    private static final String PAUSED = "paused";
    private static final String WRITTEN = "written-";

    /** A queue of which nothing is written yet. */
    public SinkSession(
            String sink,
            int index,
            int parallel,
            String queueId,
            boolean holdsBack,
            boolean paused) {
        this(sink, index, parallel, queueId, holdsBack, paused, 0);
    }

    public static String clientId(String sink, int index) {
        return PREFIX + sink + "/" + index;
    }

    /** What a stored session says; null if it is no sink's. */
    public static @Nullable SinkSession of(String clientId, Principal principal) {
        Matcher id = CLIENT_ID.matcher(clientId);
        Matcher user = USER.matcher(Objects.toString(principal.userName(), ""));
        if (!id.matches() || !user.matches()) {
            return null;
        }
        return new SinkSession(
                id.group(1),
                Integer.parseInt(id.group(2)),
                Integer.parseInt(user.group(2)),
                user.group(1),
                principal.groups().contains(HOLDS_BACK),
                principal.groups().contains(PAUSED),
                principal.groups().stream()
                        .filter(group -> group.matches(WRITTEN + "\\d{1,18}"))
                        .mapToLong(group -> Long.parseLong(group.substring(WRITTEN.length())))
                        .max()
                        .orElse(0));
    }

    public String clientId() {
        return clientId(sink, index);
    }

    public Principal principal() {
        Set<String> groups = new HashSet<>();
        if (holdsBack) {
            groups.add(HOLDS_BACK);
        }
        if (paused) {
            groups.add(PAUSED);
        }
        if (written > 0) {
            groups.add(WRITTEN + written);
        }
        return new Principal(PREFIX + queueId + "/" + parallel, groups);
    }

    /** The queue that has a topic's messages. Fixed for ever, since their order rests on it. */
    public int indexOf(Topic topic) {
        int hash = topic.name().hashCode() * 0x9E3779B9;
        return Math.floorMod(hash ^ hash >>> 16, parallel);
    }

    /** False for the topics of other queues, and for the sink's own dead letters. */
    public boolean takes(Topic topic, @Nullable String publisherId) {
        boolean isOwn =
                publisherId != null
                        && publisherId.startsWith(PREFIX)
                        && publisherId.equals(PREFIX + sink);
        return !isOwn && (parallel == 1 || indexOf(topic) == index);
    }

    public SinkSession with(boolean nowHoldsBack, boolean nowPaused) {
        return new SinkSession(sink, index, parallel, queueId, nowHoldsBack, nowPaused, written);
    }

    public SinkSession withWritten(long position) {
        return new SinkSession(sink, index, parallel, queueId, holdsBack, paused, position);
    }
}
