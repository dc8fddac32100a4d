package io.carillon.net.listen.tls;

import io.carillon.loop.OnEventLoop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/** DTLS with one client, from its second hello on. Source: RFC 6347. */
@OnEventLoop
final class DtlsSession {
    private static final int LENGTH_AT = 11;
    private static final int MESSAGE_AT = 13;
    private static final int HELLO_VERIFY_REQUEST = 3;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SSLEngine engine;
    private final ByteBuffer scratch;
    private final int hello;

    /** For the client, each a datagram. */
    private final List<ByteBuf> answers = new ArrayList<>(1);

    /** Connections that rest on it. */
    private final List<Channel> links = new ArrayList<>(1);

    private long unusedSince;

    /**
     * A session that has not begun.
     *
     * @param scratch for whatever is encrypted or decrypted; shared
     */
    DtlsSession(SSLEngine engine, ByteBuffer scratch, DtlsHello hello) {
        this.engine = engine;
        this.scratch = scratch;
        this.hello = Arrays.hashCode(hello.bytes());
    }

    /** True unless the next answer asks for a cookie: the one that came was none of ours. */
    boolean isPastCookies() {
        return !answers.isEmpty()
                && answers.getFirst().getUnsignedByte(MESSAGE_AT) != HELLO_VERIFY_REQUEST;
    }

    /** True if it began with that hello, which came again. */
    boolean isOf(DtlsHello other) {
        return hello == Arrays.hashCode(other.bytes());
    }

    boolean isEstablished() {
        return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING
                && engine.getSession().getCipherSuite().indexOf("_NULL_") < 0;
    }

    /** What the client is to be sent for all that was done; once. */
    List<ByteBuf> takeAnswers() {
        List<ByteBuf> taken = List.copyOf(answers);
        answers.clear();
        return taken;
    }

    /** Takes a datagram, and hands on what was in it. */
    void receive(ByteBuffer datagram, Consumer<ByteBuf> plain) throws SSLException {
        while (isWhole(datagram)) {
            scratch.clear();
            SSLEngineResult result = engine.unwrap(datagram, scratch);
            if (scratch.flip().hasRemaining()) {
                plain.accept(Unpooled.copiedBuffer(scratch));
            }
            goOn();
            if (result.getStatus() != Status.OK || result.bytesConsumed() == 0) {
                return;
            }
        }
    }

    /**
     * False for a record that says to be longer than its datagram. Anybody can forge one, and
     * Java's engines end the session for some.
     */
    private static boolean isWhole(ByteBuffer datagram) {
        int bytes = datagram.remaining() - MESSAGE_AT;
        return bytes > 0 && datagram.getChar(datagram.position() + LENGTH_AT) <= bytes;
    }

    /** Sends a packet. */
    void send(ByteBuffer plain) throws SSLException {
        wrap(plain);
    }

    /** The client may not have got our part of the handshake: sends it again. */
    void resend() throws SSLException {
        if (engine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP) {
            wrap(NOTHING);
            goOn();
        }
    }

    /** Says goodbye. */
    void close() {
        engine.closeOutbound();
        try {
            wrap(NOTHING);
        } catch (SSLException _) {
            // It is over anyway.
        }
    }

    /** Does what the handshake wants next, until it waits for the client. */
    private void goOn() throws SSLException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> {
                    for (Runnable task = engine.getDelegatedTask();
                            task != null;
                            task = engine.getDelegatedTask()) {
                        task.run();
                    }
                }
                case NEED_WRAP -> {
                    if (wrap(NOTHING).getStatus() != Status.OK) {
                        return;
                    }
                }
                case NEED_UNWRAP_AGAIN -> {
                    scratch.clear();
                    engine.unwrap(NOTHING, scratch);
                }
                case NEED_UNWRAP, FINISHED, NOT_HANDSHAKING -> {
                    return;
                }
            }
        }
    }

    private SSLEngineResult wrap(ByteBuffer plain) throws SSLException {
        scratch.clear();
        SSLEngineResult result = engine.wrap(plain, scratch);
        if (scratch.flip().hasRemaining()) {
            answers.add(Unpooled.copiedBuffer(scratch));
        }
        return result;
    }

    /** What was agreed on, and what the client has shown. */
    SSLSession agreed() {
        return engine.getSession();
    }

    // How long it is kept.

    /** A connection rests on it now. */
    void link(Channel connection) {
        links.add(connection);
    }

    /** A connection has closed; true if none rests on it any more. */
    boolean unlink(Channel connection, long nowNanos) {
        links.remove(connection);
        unusedSince = nowNanos;
        return links.isEmpty();
    }

    /** Another session takes its place: its client has to connect by itself. */
    void replaced() {
        List.copyOf(links).forEach(Channel::close);
    }

    void unusedSince(long nowNanos) {
        unusedSince = nowNanos;
    }

    /** Since when no connection rests on it, if none does. */
    long unusedSince() {
        return unusedSince;
    }
}
