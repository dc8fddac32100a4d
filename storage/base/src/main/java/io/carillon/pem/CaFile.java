package io.carillon.pem;

import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trusts the certificate authorities in a file that may be replaced. Any thread. */
public final class CaFile implements X509TrustManager {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.pem");
    private static final String VERIFIED_BY = "carillon.verifiedBy";

    private final Path file;
    private final boolean allowsExpiredCa;
    private volatile ChainTrust current;

    private record Verdict(ChainTrust trust, Instant expiry) {}

    /** For outgoing connections, where the CAs count regardless of their dates, as the JDK's do. */
    public CaFile(Path file) throws PemException {
        this(file, true);
    }

    public CaFile(Path file, boolean allowsExpiredCa) throws PemException {
        this.file = file;
        this.allowsExpiredCa = allowsExpiredCa;
        this.current = read();
    }

    /** Returns the new CAs. If the file is invalid, the previous ones stay in use. */
    public synchronized List<X509Certificate> reload() throws PemException {
        current = read();
        return List.of(getAcceptedIssuers());
    }

    /**
     * Whether the client is still trusted: open and resumed sessions outlive a reload or an expiry.
     */
    public boolean trustsClient(SSLSession session) {
        ChainTrust trust = current;
        try {
            if (!(session.getValue(VERIFIED_BY) instanceof Verdict last
                    && last.trust().equals(trust)
                    && Instant.now().isBefore(last.expiry()))) {
                session.putValue(
                        VERIFIED_BY,
                        new Verdict(
                                trust, trust.verify(CertificateChain.ofPeer(session)).expiry()));
            }
            return true;
        } catch (CertificateException _) {
            return false;
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        current.checkClientTrusted(chain, authType);
    }

    /** Outgoing handshakes are rare, so each one reads the file. */
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        try {
            reload();
        } catch (PemException e) {
            LOG.warn("keeping the previous CA certificates: {}", e.getMessage());
        }
        current.checkServerTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current.getAcceptedIssuers();
    }

    private ChainTrust read() throws PemException {
        return new ChainTrust(CertificateFile.read(file), allowsExpiredCa);
    }
}
