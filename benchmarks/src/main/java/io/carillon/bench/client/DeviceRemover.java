package io.carillon.bench.client;

/** Clears a device's retained status. Its identity has a clean start, which deletes the session. */
public final class DeviceRemover extends Client {
    private final DeviceTopics topics;

    public DeviceRemover(LoadLoop loop, Identity identity, DeviceTopics topics) {
        super(loop, identity);
        this.topics = topics;
    }

    @Override
    protected void connected(Connack connack) {
        out().writeBytes(Frames.retain(protocol(), 1, topics.status(), ""));
    }

    @Override
    protected void puback(int packetId, int reason) {
        becomeReadyIfRetained(reason);
    }
}
