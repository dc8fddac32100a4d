package io.carillon.node.cluster;

import io.carillon.cluster.link.grpc.LinkTls;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.KeyPassword;
import io.carillon.pem.PemException;
import io.carillon.pem.TlsIdentity;
import java.nio.file.Path;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.cert.X509Certificate;

/** Reads the links' certificates and keys in the same way as those of listeners. */
record LinkFiles(KeyPassword password) implements LinkTls.Reader {
    @Override
    public PrivateKeyEntry identity(Path certificate, Path privateKey) throws PemException {
        TlsIdentity read = TlsIdentity.read(certificate, privateKey, password);
        return new PrivateKeyEntry(read.key(), read.chain().toArray(X509Certificate[]::new));
    }

    @Override
    public X509Certificate[] authorities(Path file) throws PemException {
        return CertificateFile.read(file).toArray(X509Certificate[]::new);
    }
}
