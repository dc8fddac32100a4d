package io.carillon.node.training;

import io.carillon.mqtt.packet.MqttVersion;
import io.carillon.net.client.BlockingClient;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.TlsManagers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/** The loopback listeners of the training nodes, used in turn. Thread-safe. */
final class Endpoints {
    private final List<Integer> tcpPorts;
    private final List<Integer> tlsPorts;
    private final SSLContext context;
    private final AtomicInteger opened = new AtomicInteger();

    Endpoints(List<Integer> tcpPorts, List<Integer> tlsPorts, Path ca)
            throws IOException, GeneralSecurityException {
        this.tcpPorts = tcpPorts;
        this.tlsPorts = tlsPorts;
        context = SSLContext.getInstance("TLS");
        context.init(null, TlsManagers.trust(CertificateFile.read(ca)), null);
    }

    BlockingClient open(MqttVersion version, boolean tls) throws IOException {
        List<Integer> ports = tls ? tlsPorts : tcpPorts;
        int port = ports.get(opened.getAndIncrement() % ports.size());
        return new BlockingClient(
                tls ? context.getSocketFactory().createSocket() : new Socket(),
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port),
                version,
                BlockingClient.DEADLINE);
    }
}
