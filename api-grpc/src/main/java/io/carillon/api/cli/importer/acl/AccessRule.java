package io.carillon.api.cli.importer.acl;

import java.util.List;

/**
 * A rule about one action and one filter.
 *
 * @param maxQos the highest QoS that it allows
 * @param retain whether it allows retained messages
 */
public record AccessRule(
        Who who, boolean allows, Action action, String filter, int maxQos, boolean retain) {
    /** What a client does with a topic. */
    public enum Action {
        PUBLISH("publish"),
        SUBSCRIBE("subscribe");

        /** As in a file of rules. */
        final String word;

        Action(String word) {
            this.word = word;
        }
    }

    /**
     * The clients that a rule is about.
     *
     * @param user empty for any
     * @param client empty for any
     * @param anonymous true for only those without a user name
     */
    public record Who(String user, String client, boolean anonymous) {
        public static final Who EVERYBODY = new Who("", "", false);
        public static final Who ANONYMOUS = new Who("", "", true);

        public static Who ofUser(String name) {
            return new Who(name, "", false);
        }

        public static Who ofClient(String id) {
            return new Who("", id, false);
        }

        boolean includes(Who other) {
            return (user.isEmpty() || user.equals(other.user))
                    && (client.isEmpty() || client.equals(other.client))
                    && (!anonymous || other.anonymous);
        }

        boolean meets(Who other) {
            return (user.isEmpty()
                            ? !anonymous || other.user.isEmpty()
                            : !other.anonymous && (other.user.isEmpty() || user.equals(other.user)))
                    && (client.isEmpty() || other.client.isEmpty() || client.equals(other.client));
        }
    }

    public AccessRule(Who who, boolean allows, Action action, String filter) {
        this(who, allows, action, filter, 2, true);
    }

    /** What stands for "allow all else": {@code #} leaves out the topics that begin with a $. */
    public static List<AccessRule> allowAll(Who who, Action action) {
        return List.of(
                new AccessRule(who, true, action, "#"),
                new AccessRule(who, true, action, "$SYS/#"));
    }

    boolean covers(AccessRule other) {
        return action == other.action
                && who.includes(other.who)
                && Filters.covers(filter, other.filter);
    }

    boolean meets(AccessRule other) {
        return action == other.action
                && who.meets(other.who)
                && Filters.overlap(filter, other.filter);
    }

    /** For people. */
    public String text() {
        String whom =
                (who.user.isEmpty() ? "" : " for user " + who.user)
                        + (who.client.isEmpty() ? "" : " for client " + who.client);
        return (allows ? "allow " : "deny ") + action.word + " " + filter + whom;
    }
}
