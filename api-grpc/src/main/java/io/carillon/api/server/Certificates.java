package io.carillon.api.server;

import io.carillon.pem.CertificateFile;
import io.carillon.pem.PemException;
import io.carillon.pem.TlsIdentity;
import io.carillon.pem.TlsManagers;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's TLS certificate and key. Reads certificate and key anew when their files change. */
final class Certificates implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.api.server");
    private static final long LOOK_EVERY_SECONDS = 10;
    private static final FileTime ABSENT = FileTime.fromMillis(0);

    private final ServerCredentials credentials;
    private final ScheduledExecutorService timer;

    private Certificates(ServerCredentials credentials, ScheduledExecutorService timer) {
        this.credentials = credentials;
        this.timer = timer;
    }

    /**
     * Reads the files; without TLS there are none.
     *
     * @throws IOException if one can't be used
     */
    static Certificates read(Optional<AdminSettings.Tls> settings) throws IOException {
        ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofVirtual().name("admin-certificates").factory());
        try {
            return new Certificates(
                    settings.isEmpty()
                            ? InsecureServerCredentials.create()
                            : tls(settings.get(), timer),
                    timer);
        } catch (IOException e) {
            timer.shutdownNow();
            throw e;
        } catch (GeneralSecurityException e) {
            timer.shutdownNow();
            throw new IOException("admin.tls can't be used: " + e.getMessage(), e);
        }
    }

    private static ServerCredentials tls(AdminSettings.Tls files, ScheduledExecutorService timer)
            throws IOException, GeneralSecurityException {
        Identity identity = new Identity(files);
        identity.read();
        timer.scheduleWithFixedDelay(
                identity::refresh, LOOK_EVERY_SECONDS, LOOK_EVERY_SECONDS, TimeUnit.SECONDS);
        TlsServerCredentials.Builder credentials =
                TlsServerCredentials.newBuilder().keyManager(identity.manager);
        if (files.clientCa().isPresent()) {
            credentials
                    .trustManager(TlsManagers.trust(CertificateFile.read(files.clientCa().get())))
                    .clientAuth(ClientAuth.OPTIONAL);
        }
        return credentials.build();
    }

    ServerCredentials credentials() {
        return credentials;
    }

    /** The same for HTTP; empty without TLS. */
    Optional<SslContext> forHttp() throws IOException {
        if (!(credentials instanceof TlsServerCredentials tls)) {
            return Optional.empty();
        }
        SslContextBuilder context =
                SslContextBuilder.forServer(
                        Objects.requireNonNull(tls.getKeyManagers()).getFirst());
        if (tls.getTrustManagers() != null) {
            context.trustManager(tls.getTrustManagers().getFirst())
                    .clientAuth(io.netty.handler.ssl.ClientAuth.OPTIONAL);
        }
        return Optional.of(
                context.protocols("TLSv1.3", "TLSv1.2")
                        .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                        .build());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    /** The server's own certificate and key; read by one thread at a time. */
    private static final class Identity {
        private final AdminSettings.Tls files;
        private final AdvancedTlsX509KeyManager manager = new AdvancedTlsX509KeyManager();
        private List<FileTime> readAt = List.of();

        Identity(AdminSettings.Tls files) {
            this.files = files;
        }

        void read() throws PemException {
            readAt = List.of(time(files.certificate()), time(files.privateKey()));
            TlsIdentity read =
                    TlsIdentity.read(
                            files.certificate(), files.privateKey(), files.privateKeyPassword());
            manager.updateIdentityCredentials(
                    read.chain().toArray(X509Certificate[]::new), read.key());
        }

        void refresh() {
            if (readAt.equals(List.of(time(files.certificate()), time(files.privateKey())))) {
                return;
            }
            try {
                read();
                LOG.info("the admin API uses the new files of admin.tls");
            } catch (PemException | RuntimeException e) { // or the timer would end
                LOG.error("the admin API keeps its old certificate: {}", e.getMessage());
            }
        }

        private static FileTime time(Path file) {
            try {
                return Files.getLastModifiedTime(file);
            } catch (IOException e) {
                return ABSENT;
            }
        }
    }
}
