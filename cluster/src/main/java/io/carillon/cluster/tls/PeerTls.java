package io.carillon.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The cluster's mutual TLS, as both ports apply it. Thread-safe. */
public final class PeerTls {
    private record Trust(
            List<X509Certificate> authorities, X509TrustManager manager, SSLContext context) {}

    private final KeyManager keys;
    private final boolean allowsPlaintext;
    private final List<Runnable> removalListeners = new CopyOnWriteArrayList<>();
    private volatile Trust trust;

    public PeerTls(KeyManager keys, List<X509Certificate> authorities, boolean allowsPlaintext)
            throws GeneralSecurityException, IOException {
        this.keys = keys;
        this.allowsPlaintext = allowsPlaintext;
        this.trust = newTrust(authorities);
    }

    /** True while a running cluster is being switched to TLS. */
    public boolean allowsPlaintext() {
        return allowsPlaintext;
    }

    /** Replaces the trusted CAs. */
    public synchronized void trust(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        boolean removed = !authorities.containsAll(trust.authorities());
        trust = newTrust(authorities);
        if (removed) {
            removalListeners.forEach(Runnable::run);
        }
    }

    /** Runs the task whenever open connections have to be verified again. */
    public void onAuthorityRemoved(Runnable task) {
        removalListeners.add(task);
    }

    public SSLEngine newEngine(boolean isClient) {
        SSLEngine engine = trust.context().createSSLEngine();
        engine.setUseClientMode(isClient);
        engine.setNeedClientAuth(true);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        return engine;
    }

    /** True if the peer has presented a certificate of a currently trusted CA. */
    public boolean trusts(SSLSession session) {
        try {
            X509Certificate[] chain =
                    Arrays.stream(session.getPeerCertificates())
                            .map(X509Certificate.class::cast)
                            .toArray(X509Certificate[]::new);
            // Every node also dials, so its certificate is valid for clients.
            trust.manager().checkClientTrusted(chain, "UNKNOWN");
            return true;
        } catch (SSLPeerUnverifiedException | CertificateException _) {
            return false;
        }
    }

    private Trust newTrust(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        TrustManager[] managers = factory.getTrustManagers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {keys}, managers, null);
        return new Trust(List.copyOf(authorities), (X509TrustManager) managers[0], context);
    }
}
