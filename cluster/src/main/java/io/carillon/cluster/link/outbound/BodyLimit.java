package io.carillon.cluster.link.outbound;

import io.carillon.cluster.link.frame.Frame;
import io.carillon.cluster.link.frame.LinkSettings;

/**
 * The largest body that a peer takes. One that joins parts takes all. One of the first release does
 * not say what its configuration allows, and breaks the connection at more: it is taken to be
 * configured as this node is, until a large frame has cost a connection. On the links' loop.
 */
final class BodyLimit {
    /** What every release takes. */
    private static final int SURE_BYTES = LinkSettings.DEFAULTS.bodyBytesMax();

    private final LinkSettings settings;
    private int bytesMax;

    /** It breaks the connection as soon as it hears the length. */
    private static final int BEATS_OF_DOUBT = 2;

    /** Heartbeats until the last large frame is taken to have come. */
    private int doubtfulBeats;

    BodyLimit(LinkSettings settings) {
        this.settings = settings;
        this.bytesMax = settings.earlierBodyBytesMax();
    }

    int bytesMax() {
        return bytesMax;
    }

    /**
     * A connection stands.
     *
     * @param anew if the peer has started since the last one
     */
    void connected(boolean joinsParts, boolean anew) {
        doubtfulBeats = 0;
        if (joinsParts) {
            bytesMax = settings.bodyBytesMax();
        } else if (anew) {
            bytesMax = settings.earlierBodyBytesMax();
        }
    }

    void sent(Frame frame) {
        if (frame.lengthBytes() > SURE_BYTES) {
            doubtfulBeats = BEATS_OF_DOUBT;
        }
    }

    /** A heartbeat is sent, after all that was sent before. */
    void beat() {
        doubtfulBeats = Math.max(0, doubtfulBeats - 1);
    }

    /** The connection has broken; true if that tells that the peer takes less than was thought. */
    boolean lost() {
        if (doubtfulBeats == 0 || bytesMax > settings.earlierBodyBytesMax()) {
            return false;
        }
        bytesMax = SURE_BYTES;
        return true;
    }
}
