package io.carillon.auth;

import io.carillon.mqtt.packet.TopicFilter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rights that came with a client's proof of identity, such as the claims of its token.
 *
 * @param groups that its user is in
 * @param publish the only topics that it may publish to, or null if that is not said here
 * @param subscribe the only topics that it may subscribe to, or null if that is not said here
 * @param expiry when the proof ends, and the connection with it; null if never
 */
public record Grant(
        Set<String> groups,
        @Nullable List<TopicFilter> publish,
        @Nullable List<TopicFilter> subscribe,
        @Nullable Instant expiry,
        Map<String, String> attributes) {
    /**
     * Begins the pseudo-groups in which the broker records a login. No credential can claim one.
     */
    public static final String RESERVED_PREFIX = "\0";

    /** The group of a token that omits its groups. The deny rules of every group apply to it. */
    public static final String UNKNOWN_GROUP = "(unknown)";

    /** Nothing but who it is. */
    public static final Grant NONE = new Grant(Set.of(), null, null, null);

    public Grant {
        groups =
                groups.stream()
                        .filter(group -> !group.startsWith(RESERVED_PREFIX))
                        .collect(Collectors.toUnmodifiableSet());
        publish = publish == null ? null : List.copyOf(publish);
        subscribe = subscribe == null ? null : List.copyOf(subscribe);
        attributes = Map.copyOf(attributes);
    }

    public Grant(
            Set<String> groups,
            @Nullable List<TopicFilter> publish,
            @Nullable List<TopicFilter> subscribe,
            @Nullable Instant expiry) {
        this(groups, publish, subscribe, expiry, Map.of());
    }

    public Grant withAttributes(Map<String, String> others) {
        return new Grant(groups, publish, subscribe, expiry, others);
    }

    public Grant withExpiry(@Nullable Instant other) {
        return new Grant(groups, publish, subscribe, other, attributes);
    }

    /** True if at most the expiry differs. */
    public boolean hasPermissionsOf(Grant other) {
        return equals(
                new Grant(other.groups, other.publish, other.subscribe, expiry, other.attributes));
    }
}
