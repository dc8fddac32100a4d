package io.carillon.login;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.carillon.testing.RevocationList;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A CA for the certificates of the broker, its clients and the services that it calls. Its files
 * have the names that the manual uses.
 */
final class Authority {
    private final X509Bundle root;
    private final X509Bundle server;
    private final RevocationList revoked;

    Authority(Path folder) throws Exception {
        root =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=Test Authority")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        server =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=server")
                        .addSanIpAddress("127.0.0.1")
                        .addExtendedKeyUsageServerAuth()
                        .buildIssuedBy(root);
        for (String name : new String[] {"issuer-ca.pem", "clients-ca.pem", "accounts-ca.pem"}) {
            Files.writeString(folder.resolve(name), root.getCertificatePEM());
        }
        Files.writeString(folder.resolve("server.pem"), server.getCertificatePathPEM());
        Files.writeString(folder.resolve("server.key"), server.getPrivateKeyPEM());
        Files.writeString(folder.resolve("accounts-header"), "Authorization: Bearer it-is-me\n");
        revoked = RevocationList.make(root, folder.resolve("clients-crl.pem"));
    }

    /** Returns a client's key and certificate, which also contains a host name. */
    X509Bundle client(String commonName, String hostName) throws Exception {
        return client(commonName, hostName, Instant.now().plus(1, ChronoUnit.DAYS));
    }

    X509Bundle client(String commonName, String hostName, Instant end) throws Exception {
        return new CertificateBuilder()
                .notAfter(end)
                .ecp256()
                .subject("CN=" + commonName)
                .addSanDnsName(hostName)
                .addExtendedKeyUsageClientAuth()
                .buildIssuedBy(root);
    }

    /** Returns another certificate for the same key. */
    X509Bundle withKeyOf(X509Bundle client, String commonName) throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .keyPair(client.getKeyPair())
                .subject("CN=" + commonName)
                .addExtendedKeyUsageClientAuth()
                .buildIssuedBy(root);
    }

    void revoke(X509Bundle client) throws Exception {
        revoked.revoke(client);
    }

    TrustManagerFactory trust() {
        return root.toTrustManagerFactory();
    }

    /** Serves one handler over HTTPS at 127.0.0.1. */
    HttpsServer serve(HttpHandler handler) throws Exception {
        HttpsServer https =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(server.toKeyManagerFactory().getKeyManagers(), null, null);
        https.setHttpsConfigurator(new HttpsConfigurator(context));
        https.createContext("/", handler);
        https.start();
        return https;
    }

    static String url(HttpsServer server) {
        return "https://127.0.0.1:" + server.getAddress().getPort() + "/";
    }
}
