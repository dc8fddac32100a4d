package io.carillon.net.listen.tls;

import io.carillon.config.certificate.CertificateChecks;
import io.carillon.config.certificate.TlsMaterial;
import io.carillon.config.listener.TlsConfig;
import io.carillon.loop.AnyThread;
import io.carillon.net.listen.channel.ListenException;
import io.carillon.pem.PemException;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateCompressionConfig;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.ReferenceCountUtil;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS of one listener, with BoringSSL if it loads, and otherwise with Java's engine. {@link
 * #reload} applies changed files to new connections, and keeps the old ones if they are invalid.
 * BoringSSL ignores max_fragment_length, so a client that sends it gets Java's engine.
 *
 * <p>BoringSSL's engines and contexts are reference-counted, because finalizers would keep each
 * engine for two garbage collections. Clients resume sessions by tickets (1.3) or from the
 * library's cache (1.2). A cluster issues tickets for both.
 */
@AnyThread
public final class TlsContext implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.net.listen");

    private final String listener;
    private final TlsConfig config;
    private final long handshakeTimeoutMillis;
    private final CertifiedChannels certified;
    private volatile SslContext context;
    private volatile SslContext fragmenting;
    private volatile TlsMaterial material;
    private @Nullable SslContext replaced;
    private List<byte[]> ticketSecrets = List.of();
    private boolean closed;
    private volatile Instant expiry;

    private TlsContext(String listener, TlsConfig config, long handshakeTimeoutMillis)
            throws TlsException, PemException {
        this.listener = listener;
        this.config = config;
        this.handshakeTimeoutMillis = handshakeTimeoutMillis;
        this.material = TlsMaterial.read(config);
        this.context = build(config, material, fastestProvider());
        this.fragmenting = build(config, material, SslProvider.JDK);
        this.expiry = material.expiry();
        this.certified = new CertifiedChannels(material.clients(), config.clientFingerprints());
    }

    /** Loads the files, blocking on them. */
    public static TlsContext of(String listener, TlsConfig config, long handshakeTimeoutMillis)
            throws ListenException {
        try {
            return new TlsContext(listener, config, handshakeTimeoutMillis);
        } catch (TlsException | PemException e) {
            throw new ListenException(
                    "listener " + listener + " cannot use TLS: " + e.getMessage());
        }
    }

    SslHandler newHandler(ByteBufAllocator allocator, RecordLimit asked) {
        RecordLimit limit = config.smallRecords() ? asked : RecordLimit.NONE;
        SslHandler handler = (limit.fragmentLength() ? fragmenting : context).newHandler(allocator);
        handler.setWrapDataSize(limit.dataBytesMax());
        handler.setHandshakeTimeoutMillis(
                0); // TlsOutcome has timed it since the connection was accepted
        return handler;
    }

    long handshakeTimeoutMillis() {
        return handshakeTimeoutMillis;
    }

    /** Returns the most recently loaded certificates, for DTLS, which has its own engines. */
    public TlsMaterial material() {
        return material;
    }

    public CertifiedChannels certified() {
        return certified;
    }

    public List<Path> files() {
        List<Path> files = new ArrayList<>(List.of(config.certificate(), config.privateKey()));
        config.clientCa().ifPresent(files::add);
        config.clientCrl().ifPresent(files::add);
        return files;
    }

    public Instant expiry() {
        return expiry;
    }

    public String listener() {
        return listener;
    }

    /**
     * Reloads the files, blocking on them, and disconnects clients whose certificates are revoked.
     * Returns why the old files stay in use, or null on success.
     */
    public synchronized @Nullable String reload() {
        if (closed) {
            return "the listener is closed";
        }
        try {
            TlsMaterial read = TlsMaterial.read(config);
            SslContext freshFragmenting = build(config, read, SslProvider.JDK);
            SslContext fresh = build(config, read, fastestProvider());
            TicketKeys.install(fresh, read, config, ticketSecrets);
            // A loop may be about to use the current context, so it is released only at the next
            // reload.
            ReferenceCountUtil.release(replaced);
            replaced = context;
            context = fresh;
            fragmenting = freshFragmenting;
            material = read;
            expiry = read.expiry();
            LOG.info(
                    "listener {} reloaded its certificate, valid until {}",
                    listener,
                    read.expiry());
            CertificateChecks.of(listener, config, read).forEach(problem -> problem.log(LOG));
            certified.reloaded(read.clients());
            return null;
        } catch (TlsException | PemException e) {
            LOG.error(
                    "listener {} keeps its old certificate because the new files are invalid: {}",
                    listener,
                    e.getMessage());
            return e.getMessage();
        }
    }

    /** Issues session tickets under the first secret, and accepts them under all. */
    public synchronized void useTicketSecrets(List<byte[]> secrets) {
        if (!closed) {
            ticketSecrets = secrets;
            TicketKeys.install(context, material, config, secrets);
        }
    }

    /** Releases the library's memory. Open connections keep their references. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            ReferenceCountUtil.release(replaced);
            ReferenceCountUtil.release(context);
        }
    }

    private static SslProvider fastestProvider() {
        return OpenSsl.isAvailable() ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK;
    }

    private static SslContext build(TlsConfig config, TlsMaterial material, SslProvider provider)
            throws TlsException {
        SslContextBuilder builder =
                SslContextBuilder.forServer(material.server().key(), material.server().chain())
                        .sslProvider(provider)
                        .protocols(config.protocols())
                        .clientAuth(
                                switch (config.clientAuth()) {
                                    case NONE -> ClientAuth.NONE;
                                    case OPTIONAL -> ClientAuth.OPTIONAL;
                                    case REQUIRED -> ClientAuth.REQUIRE;
                                });
        if (provider != SslProvider.JDK) {
            // Disable compression, or Netty would compress the same chain again at each handshake.
            builder.option(
                    OpenSslContextOption.CERTIFICATE_COMPRESSION_ALGORITHMS,
                    OpenSslCertificateCompressionConfig.newBuilder().build());
        }
        if (config.clientFingerprints()) {
            // The handshake proves possession of the key; the login checks the fingerprint.
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE);
        } else if (!material.clientCas().isEmpty()) {
            builder.trustManager(material.clients());
        }
        if (!config.ciphers().isEmpty()) {
            // The JDK's engine fails every handshake if a cipher's name is known only to BoringSSL.
            builder.ciphers(
                    config.ciphers(),
                    provider == fastestProvider()
                            ? IdentityCipherSuiteFilter.INSTANCE
                            : SupportedCipherSuiteFilter.INSTANCE);
        }
        try {
            return builder.build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new TlsException(
                    "the TLS library refuses "
                            + config.certificate()
                            + " with protocols "
                            + config.protocols()
                            + " and ciphers "
                            + config.ciphers()
                            + ": "
                            + e.getMessage(),
                    e);
        }
    }
}
