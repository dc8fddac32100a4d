package io.carillon.admin.explain;

import io.carillon.admin.reply.AdminViews;
import io.carillon.api.v1.Decision;
import io.carillon.session.DropRecord.Reason;

/** Decisions of sessions, as people read them. */
public final class DecisionText {
    private DecisionText() {}

    /** A decision of this node against a client. */
    public static Decision of(String node, String clientId, io.carillon.session.DropRecord drop) {
        return Decision.newBuilder()
                .setTime(AdminViews.time(drop.lastMillis()))
                .setTopic(drop.topic())
                .setQos(drop.qos().level())
                .setOutcome(drop.reason().label())
                .setText(text(drop.reason(), clientId))
                .setTimes(drop.times())
                .setNode(node)
                .setClientId(clientId)
                .build();
    }

    private static String text(Reason reason, String clientId) {
        return switch (reason) {
            case QUEUE_FULL -> "dropped, as the queue of " + clientId + " was full";
            case EXPIRED -> "expired while it waited for " + clientId;
            case TOO_LARGE -> "dropped, as " + clientId + " takes no packets of that size";
            case SLOW_READER -> "dropped, as " + clientId + " read too slowly";
            case OFFLINE -> "dropped, as " + clientId + " was away and QoS 0 does not wait";
            case NO_LEADER -> "dropped, as no node led the shard of " + clientId;
            case NOT_STORED ->
                    "refused, as nothing could be stored for "
                            + clientId
                            + "; its publisher was told";
            case NOT_AUTHORIZED -> "dropped, as " + clientId + " may not publish there";
            case NOT_ALLOWED -> "dropped, as " + clientId + " may no longer get it";
            case POISON_TOPIC ->
                    "skipped, as " + clientId + " kept disconnecting on a control character in it";
            case SUBSCRIPTION_REFUSED -> clientId + " asked for it, and was refused in SUBACK";
        };
    }
}
