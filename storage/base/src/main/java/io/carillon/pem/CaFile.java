package io.carillon.pem;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trusts the certificate authorities in a file that may be replaced. Any thread. */
public final class CaFile implements X509TrustManager {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.pem");
    private static final String VERIFIED_BY = "carillon.verifiedBy";

    private final Path file;
    private volatile X509TrustManager current;

    public CaFile(Path file) throws PemException {
        this.file = file;
        this.current = read(file);
    }

    /** Returns the new CAs. If the file is invalid, the previous ones stay in use. */
    public synchronized List<X509Certificate> reload() throws PemException {
        current = read(file);
        return List.of(getAcceptedIssuers());
    }

    /** Whether the client is still trusted: open and resumed sessions outlive a reload. */
    public boolean trustsClient(SSLSession session) {
        X509TrustManager trust = current;
        try {
            if (!trust.equals(session.getValue(VERIFIED_BY))) {
                Certificate[] chain = session.getPeerCertificates();
                trust.checkClientTrusted(
                        Arrays.copyOf(chain, chain.length, X509Certificate[].class), "UNKNOWN");
                session.putValue(VERIFIED_BY, trust);
            }
            return true;
        } catch (CertificateException | SSLPeerUnverifiedException _) {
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

    private static X509TrustManager read(Path file) throws PemException {
        List<X509Certificate> authorities = CertificateFile.read(file);
        try {
            return (X509TrustManager) TlsManagers.trust(authorities)[0];
        } catch (IOException | GeneralSecurityException e) {
            throw new PemException(file + " can't be used: " + e.getMessage(), e);
        }
    }
}
