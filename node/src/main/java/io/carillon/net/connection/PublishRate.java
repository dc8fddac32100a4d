package io.carillon.net.connection;

/**
 * The limit on one client's publishing per second; 0 is no limit.
 *
 * @param bytes of topics and payloads
 */
public record PublishRate(long messages, long bytes) {
    public static final PublishRate UNLIMITED = new PublishRate(0, 0);

    public boolean isLimited() {
        return messages > 0 || bytes > 0;
    }
}
