package io.carillon.node.init;

import io.carillon.pem.CertificateAuthority;
import io.carillon.pem.PemFile;
import io.carillon.pem.SigningRequest;
import io.carillon.text.ShellWord;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Issues and renews the certificates of a directory. All input is checked before the first file is
 * written.
 */
record CertificateIssuer(CaDirectory files, CertificateAuthority ca, int days, PrintStream out) {
    /** {@code requests} is one CSR, a directory with NAME.csr, or null to generate keys. */
    void issue(Set<String> names, @Nullable Path requests, boolean replace)
            throws InitException, IOException, GeneralSecurityException {
        if (requests != null && !Files.isDirectory(requests) && names.size() > 1) {
            throw new InitException(
                    "one CSR is for one device; for several, give --csr a directory with NAME.csr");
        }
        Map<String, PublicKey> requested = new HashMap<>();
        for (String name : names) {
            if (Files.exists(files.certificate(name))) {
                if (!replace) {
                    throw new InitException(
                            name
                                    + " already has a certificate; use carillon cert renew, or --replace for a new key");
                }
                var _ = CaDirectory.read(files.certificate(name));
            } else if (requests == null && !replace && Files.exists(key(name))) {
                throw new InitException(
                        key(name)
                                + " already exists; use --csr to keep it, or --replace to overwrite it");
            }
            if (requests != null) {
                requested.put(
                        name,
                        SigningRequest.publicKey(
                                Files.isDirectory(requests)
                                        ? requests.resolve(name + ".csr")
                                        : requests));
            }
        }
        for (String name : names) {
            if (Files.exists(files.certificate(name))) {
                var _ = CaDirectory.archive(files.certificate(name));
            }
        }
        Map<String, List<Path>> archive = files.archivedDevices();
        for (String name : names) {
            Path file = files.certificate(name);
            PublicKey key = requested.get(name);
            save("Issued", file, ca.issueDevice(name, key == null ? generateKey(name) : key, days));
            if (replace) {
                printRevocations(file, archive.getOrDefault(name, List.of()));
            }
        }
    }

    /**
     * Prints the commands that revoke the old device's key, since it may still use any earlier
     * certificate. A key that the new certificate also has is not revoked.
     */
    private void printRevocations(Path file, List<Path> previous) throws IOException {
        PublicKey current = CaDirectory.read(file).getPublicKey();
        Set<PublicKey> listed = new HashSet<>();
        for (Path each : previous) {
            PublicKey key = CaDirectory.read(each).getPublicKey();
            if (key.equals(current)) {
                out.println(
                        "The key is unchanged, so a stolen device could use the new certificate too. To revoke only an earlier one, run: carillonctl cert revoke --keep-key "
                                + ShellWord.of(each.toString()));
            } else if (listed.add(key)) {
                out.println(
                        "A previous key stays valid until you run: carillonctl cert revoke --key "
                                + ShellWord.of(each.toString()));
            }
        }
    }

    private Path key(String name) {
        return files.devices().resolve(name + ".key");
    }

    private PublicKey generateKey(String name) throws GeneralSecurityException, IOException {
        KeyPair keys = CertificateAuthority.newKeys();
        CaDirectory.write(key(name), NewFiles.PRIVATE, PemFile.encode(keys.getPrivate()));
        out.println("Created " + key(name));
        return keys.getPublic();
    }

    void renew(Set<String> names, Instant expiringBefore)
            throws InitException, IOException, GeneralSecurityException {
        List<Path> due = new ArrayList<>();
        for (String name : names) {
            Path file = files.certificate(name);
            if (own(file).getNotAfter().toInstant().isBefore(expiringBefore)) {
                due.add(file);
            }
        }
        for (Path file : due) {
            renew(file, List.of());
        }
        if (due.isEmpty()) {
            out.println("No certificate is due for renewal.");
        }
    }

    void renewServer(List<String> added, List<String> removed)
            throws InitException, IOException, GeneralSecurityException {
        Set<String> hosts = new LinkedHashSet<>(HostName.allOf(own(files.server())));
        for (String name : removed) {
            if (!hosts.remove(name) && !hosts.remove(HostName.parse(name).text())) {
                throw new InitException(name + " is not among the certificate's names " + hosts);
            }
        }
        for (String name : added) {
            hosts.add(HostName.parse(name).text());
        }
        if (hosts.isEmpty()) {
            throw new InitException("the certificate needs at least one host name or address");
        }
        renew(files.server(), List.copyOf(hosts));
        out.println(
                "It is valid for "
                        + String.join(", ", hosts)
                        + ". A node that uses this file reloads it.");
    }

    private void renew(Path file, List<String> hosts) throws IOException, GeneralSecurityException {
        var _ = CaDirectory.archive(file);
        save("Renewed", file, ca.renew(CaDirectory.read(file), hosts, days));
    }

    private X509Certificate own(Path file) throws IOException, InitException {
        X509Certificate certificate = CaDirectory.read(file);
        if (!ca.hasIssued(certificate)) {
            throw new InitException(
                    file
                            + " is not a device or server certificate from "
                            + files.ca()
                            + "; renew it at its own CA");
        }
        return certificate;
    }

    private void save(String verb, Path file, String pem) throws IOException {
        CaDirectory.write(file, NewFiles.PUBLIC, pem);
        Instant end = CaDirectory.read(file).getNotAfter().toInstant();
        out.println(
                verb
                        + " "
                        + file
                        + ", valid until "
                        + end
                        + (end.equals(ca.expiry()) ? ", when the CA expires" : ""));
    }
}
