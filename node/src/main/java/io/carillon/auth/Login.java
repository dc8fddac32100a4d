package io.carillon.auth;

import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * The credentials and address of a client that connects; nothing of it is proven but the
 * certificate and the certified name.
 *
 * @param certificate what the listener's TLS accepted, or null
 * @param certifiedName the common name in the certificate that a trusted proxy accepted, or null
 * @param origin of the web page that is the client, as its browser says, or null
 * @param forwardedBy the header by which a proxy says that it passes the client on, or null
 * @param address where the client is
 * @param localAddress the end of the connection on this host
 * @param listener the name of the listener in the configuration
 */
public record Login(
        String clientId,
        @Nullable String userName,
        byte @Nullable [] password,
        @Nullable X509Certificate certificate,
        @Nullable String certifiedName,
        @Nullable String origin,
        @Nullable String forwardedBy,
        SocketAddress address,
        SocketAddress localAddress,
        String listener) {

    /** A login without a proxy or a browser. */
    public Login(
            String clientId,
            @Nullable String userName,
            byte @Nullable [] password,
            @Nullable X509Certificate certificate,
            SocketAddress address,
            SocketAddress localAddress,
            String listener) {
        this(
                clientId,
                userName,
                password,
                certificate,
                null,
                null,
                null,
                address,
                localAddress,
                listener);
    }

    public Login withPassword(byte @Nullable [] other) {
        return new Login(
                clientId,
                userName,
                other,
                certificate,
                certifiedName,
                origin,
                forwardedBy,
                address,
                localAddress,
                listener);
    }

    /** True if it presented a verified certificate, directly or through a proxy. */
    public boolean isCertified() {
        return certificate != null || certifiedName != null;
    }

    /** True if it sent a user name or a password. */
    public boolean hasCredentials() {
        return userName != null || password != null;
    }

    @Override
    public String toString() {
        // Without the password.
        return "Login[" + clientId + ", " + userName + ", " + address + ", " + listener + "]";
    }
}
