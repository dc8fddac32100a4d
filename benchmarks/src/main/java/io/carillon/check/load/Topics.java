package io.carillon.check.load;

/** Names of topics and filters; all of a run begin with its name. */
public final class Topics {
    private Topics() {}

    /** Of ordinary messages: groups of topics that one filter matches. */
    static String plain(String run, int group, int number) {
        return run + "/plain/" + group + "/" + number;
    }

    /** All of a group. */
    static String plainAll(String run, int group) {
        return run + "/plain/" + group + "/+";
    }

    static String retained(String run, int number) {
        return run + "/retained/" + number;
    }

    public static String retainedAll(String run) {
        return run + "/retained/#";
    }

    /** What is said over connections that should be closed. */
    static String probe(String run, String client) {
        return run + "/probe/" + client;
    }

    static String will(String run, String client) {
        return run + "/will/" + client;
    }

    static String willAll(String run) {
        return run + "/will/#";
    }

    /** Matches no filter of the sink, the work queue or the stream. */
    static String status(String run, String client) {
        return run + "-status/" + client;
    }

    /** A filter as the members of a group share it. */
    static String shared(String group, String filter) {
        return "$share/" + group + "/" + filter;
    }
}
