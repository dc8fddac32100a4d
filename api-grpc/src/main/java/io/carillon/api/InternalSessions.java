package io.carillon.api;

/** The sessions that hold the queues of sinks and bridges. No MQTT client can have their ids. */
public final class InternalSessions {
    private InternalSessions() {}

    public static boolean contains(String clientId) {
        return clientId.startsWith("$sink/") || clientId.startsWith("$bridge/");
    }

    /** The client id of one of a sink's queues. */
    public static String sinkQueue(String sink, int index) {
        return prefix(sink) + index;
    }

    /** True for the queues and the dead-letter queues of that sink. */
    public static boolean belongsToSink(String clientId, String sink) {
        return clientId.startsWith(prefix(sink));
    }

    private static String prefix(String sink) {
        return "$sink/" + sink + "/";
    }
}
