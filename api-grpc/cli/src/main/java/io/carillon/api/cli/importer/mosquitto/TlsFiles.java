package io.carillon.api.cli.importer.mosquitto;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.ImportPlan;
import io.carillon.api.cli.importer.SourceFiles;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.KeyPassword;
import io.carillon.pem.TlsIdentity;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Locates the TLS files of a listener or bridge, and verifies that a node can use them. */
record TlsFiles(ConfFile conf, Options options, ImportPlan plan) {
    private interface Parser {
        void parse() throws IOException, GeneralSecurityException;
    }

    /**
     * Sets {@code certificate} and {@code privateKey} below the prefix. The files stay in place.
     */
    void identity(String certificateOption, String keyOption, String prefix) {
        Optional<String> certificate = path(certificateOption);
        Optional<String> key = path(keyOption);
        if (certificate.isPresent() != key.isPresent()) {
            throw new Problem(
                    certificateOption
                            + " and "
                            + keyOption
                            + " must be set together; add the missing one");
        }
        if (certificate.isPresent() && key.isPresent()) {
            plan.settings().put(prefix + "certificate", certificate.get());
            plan.settings().put(prefix + "privateKey", key.get());
            verify(
                    certificateOption,
                    () ->
                            TlsIdentity.read(
                                    Path.of(certificate.get()),
                                    Path.of(key.get()),
                                    new KeyPassword(
                                            Optional.empty(), prefix + "privateKeyPassword")));
        }
    }

    /** Sets the key to the CA file, or to a bundle if there is a directory of CAs. */
    void authorities(String fileOption, String directoryOption, String key) {
        Optional<String> file = path(fileOption);
        Optional<String> directory = path(directoryOption);
        if (directory.isPresent()) {
            plan.settings().put(key, directory.get());
            verify(
                    directoryOption,
                    () ->
                            plan.files()
                                    .put(
                                            key,
                                            new ImportPlan.GeneratedFile(
                                                    key + ".pem",
                                                    bundle(file, Path.of(directory.get())))));
            plan.findings()
                    .changed(
                            "setting",
                            directoryOption,
                            "its certificates are copied into one file; later changes are not followed");
        } else if (file.isPresent()) {
            plan.settings().put(key, file.get());
            verify(fileOption, () -> CertificateFile.read(Path.of(file.get())));
        }
    }

    void revocations(String key) {
        Optional<String> file = path("crlfile");
        if (file.isPresent()) {
            plan.settings().put(key, file.get());
            verify(
                    "crlfile",
                    () -> {
                        try (InputStream in = Files.newInputStream(Path.of(file.get()))) {
                            if (CertificateFactory.getInstance("X.509")
                                    .generateCRLs(in)
                                    .isEmpty()) {
                                throw new IOException(file.get() + " has no revocation list");
                            }
                        }
                    });
        }
    }

    private static String bundle(Optional<String> file, Path directory) throws IOException {
        List<Path> files = new ArrayList<>(file.map(Path::of).stream().toList());
        try (Stream<Path> entries = Files.list(directory)) {
            // OpenSSL trusts only the files that 'openssl rehash' has named.
            entries.filter(each -> each.getFileName().toString().matches("[0-9a-f]{8}\\.\\d+"))
                    .sorted()
                    .forEach(files::add);
        }
        if (files.isEmpty()) {
            throw new IOException(directory + " has no certificates with hashed names");
        }
        StringBuilder pem = new StringBuilder();
        for (Path each : files) {
            CertificateFile.read(each);
            pem.append(SourceFiles.text(each)).append('\n');
        }
        return pem.toString();
    }

    private Optional<String> path(String option) {
        return options.last(option).map(name -> conf.find(name).map(Path::toString).orElse(name));
    }

    private void verify(String option, Parser parser) {
        try {
            parser.parse();
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            plan.restrictions()
                    .refuse(
                            "tls-file-check",
                            "a node would not start with this " + option + ": " + e.getMessage());
        }
    }
}
