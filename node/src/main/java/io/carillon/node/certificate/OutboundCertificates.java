package io.carillon.node.certificate;

import io.carillon.config.CarillonConfig;
import io.carillon.config.auth.JwtConfig;
import io.carillon.config.auth.RemoteConfig;
import io.carillon.config.bridge.BridgeConfig;
import io.carillon.config.remote.RemoteTlsConfig;
import io.carillon.config.sink.SinkConfig;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.LoadedCertificates;
import io.carillon.pem.TlsIdentity;
import io.carillon.remote.RemoteFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The certificates of bridges, sinks and authentication services. These read their files for each
 * new connection, so here they are only validated and tracked.
 */
public record OutboundCertificates(NodeCertificates all) {
    public void watch(CarillonConfig config) {
        for (BridgeConfig bridge : config.bridges().values()) {
            bridge.remote().tls().ifPresent(tls -> watch("bridges." + bridge.name(), tls));
        }
        for (SinkConfig sink : config.sinks().values()) {
            sink.login().tls().ifPresent(tls -> watch("sinks." + sink.name(), tls));
        }
        config.auth().webhook().ifPresent(webhook -> watch("auth.http", webhook.service()));
        if (config.auth().jwt().flatMap(JwtConfig::keys).orElse(null)
                instanceof JwtConfig.PublicKeys.Url url) {
            watch("auth.jwt", url.service());
        }
    }

    private void watch(String name, RemoteTlsConfig tls) {
        List<Path> files =
                Stream.of(tls.ca(), tls.certificate(), tls.privateKey())
                        .flatMap(Optional::stream)
                        .toList();
        if (!files.isEmpty()) {
            all.watch(name + ".tls", files, () -> load(RemoteFiles.identity(tls), tls.ca()));
        }
    }

    private void watch(String name, RemoteConfig service) {
        Optional<Path> ca = service.authority();
        if (ca.isPresent()) {
            all.watch(name, List.of(ca.get()), () -> load(Optional.empty(), ca));
        }
    }

    /** Only the last CA to expire counts: public bundles always have unused roots that expire. */
    private static LoadedCertificates load(Optional<TlsIdentity> own, Optional<Path> ca)
            throws IOException {
        List<X509Certificate> bundle = ca.isPresent() ? CertificateFile.read(ca.get()) : List.of();
        return new LoadedCertificates(
                own.map(TlsIdentity::chain).orElse(List.of()),
                bundle.stream().max(Comparator.comparing(X509Certificate::getNotAfter)).stream()
                        .toList());
    }
}
