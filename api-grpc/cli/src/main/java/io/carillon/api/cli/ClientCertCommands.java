package io.carillon.api.cli;

import io.carillon.api.Refused;
import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.output.Cell;
import io.carillon.api.cli.output.Table;
import io.carillon.api.cli.output.Texts;
import io.carillon.api.users.BindingList;
import io.carillon.api.v1.BindCertificatesRequest;
import io.carillon.api.v1.CertificateBinding;
import io.carillon.api.v1.CertificateChange;
import io.carillon.api.v1.CertificateConnections;
import io.carillon.api.v1.CertificateServiceGrpc;
import io.carillon.api.v1.ListCertificateBindingsRequest;
import io.carillon.api.v1.ListCertificateBindingsResponse;
import io.carillon.api.v1.ListRevokedCertificatesRequest;
import io.carillon.api.v1.ListRevokedCertificatesResponse;
import io.carillon.api.v1.ReinstateCertificateRequest;
import io.carillon.api.v1.RevokeCertificateRequest;
import io.carillon.api.v1.RevokedCertificate;
import io.carillon.api.v1.UnbindCertificateRequest;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.CertificateIds;
import io.carillon.pem.PemException;
import io.carillon.pem.PemFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The subcommands of {@code cert} for the certificates of MQTT clients. */
final class ClientCertCommands {
    private ClientCertCommands() {}

    abstract static class Subcommand implements Runnable {
        @ParentCommand CertCommand parent;

        CertificateServiceGrpc.CertificateServiceBlockingStub stub() {
            return CertificateServiceGrpc.newBlockingStub(parent.ctl.calls());
        }

        void done(CertificateChange change, String sentence) {
            DryRun.warn(parent.ctl, change.getWarningsList());
            DryRun.noteLagging(parent.ctl, change.getLaggingNodesList());
            parent.ctl.out().done(change, Cell.printable(sentence));
        }
    }

    @Command(
            name = "revoke",
            description =
                    "Rejects a client certificate and its renewals on all nodes, closes their connections and drops their wills. The user's certificates with other keys keep working.")
    static final class Revoke extends Subcommand {
        @Parameters(paramLabel = "FILE", arity = "0..1", description = "The certificate (PEM).")
        @Nullable Path file;

        @Option(
                names = "--serial",
                paramLabel = "HEX",
                description = "Instead of FILE: its serial number, which matches under any CA.")
        String serial = "";

        @Option(
                names = "--key",
                description =
                        "Revoke its key even if connected clients with another name share it.")
        boolean key;

        @Option(
                names = "--keep-key",
                description = "Keep the other certificates with its key valid, such as renewals.")
        boolean keepKey;

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                description = "Shown by `cert revocations`.")
        String reason = "";

        @Override
        public void run() {
            CertificateChange change =
                    stub().revokeCertificate(
                                    RevokeCertificateRequest.newBuilder()
                                            .setCertificate(pem(file))
                                            .setSerial(serial)
                                            .setKey(key)
                                            .setKeepKey(keepKey)
                                            .setReason(reason)
                                            .build());
            RevokedCertificate revoked = change.getRevoked();
            done(
                    change,
                    "Revoked the %s %s.%s To undo: carillonctl cert reinstate %s"
                            .formatted(
                                    revoked.getScope(),
                                    file == null
                                            ? revoked.getSerial()
                                            : "of " + revoked.getSubject(),
                                    change.hasClosed()
                                            ? " " + describe(change.getClosed(), revoked)
                                            : "",
                                    revoked.getId()));
        }

        private String describe(CertificateConnections closed, RevokedCertificate revoked) {
            int count = closed.getCount();
            String result =
                    count == 0
                            ? "Closed 0 connections."
                            : "Closed %d %s: %s%s. Their wills are dropped, so their status topics keep their last value."
                                    .formatted(
                                            count,
                                            count == 1 ? "connection" : "connections",
                                            String.join(", ", closed.getClientIdsList()),
                                            count > closed.getClientIdsCount()
                                                    ? " and others"
                                                    : "");
            return revoked.getScope().equals("key")
                    ? result
                    : result
                            + " Other certificates with its key stay valid; FILE --key revokes them too.";
        }
    }

    @Command(name = "reinstate", description = "Lifts the revocation of a client certificate.")
    static final class Reinstate extends Subcommand {
        @Parameters(paramLabel = "ID", description = "As `cert revocations` lists it.")
        String id = "";

        @Override
        public void run() {
            done(
                    stub().reinstateCertificate(
                                    ReinstateCertificateRequest.newBuilder().setId(id).build()),
                    "The revocation is lifted.");
        }
    }

    @Command(name = "revocations", description = "Lists revoked client certificates.")
    static final class Revocations extends Subcommand {
        @Mixin Listing listing = new Listing();

        @Override
        public void run() {
            listing.run(parent.ctl, this::show);
        }

        private void show() {
            ListRevokedCertificatesResponse found =
                    listing.read(
                            parent.ctl,
                            ListRevokedCertificatesRequest.getDefaultInstance(),
                            stub()::listRevokedCertificates);
            Table table = new Table("!ID", "SCOPE", "SUBJECT", "SERIAL", "+SINCE", "+BY", "REASON");
            for (RevokedCertificate each : found.getCertificatesList()) {
                table.row(
                        each.getId(),
                        each.getScope(),
                        each.getSubject(),
                        each.getSerial(),
                        Texts.time(each.getSince()),
                        each.getRevokedBy(),
                        each.getReason());
            }
            parent.ctl.out().show(found, table);
        }
    }

    @Command(
            name = "bind",
            description =
                    "Ties a client certificate to a stored user, for listeners with tls.clientFingerprints.")
    static final class Bind extends Subcommand {
        private static final int BATCH = 500;

        @Parameters(index = "0", paramLabel = "USER", arity = "0..1")
        String user = "";

        @Parameters(
                index = "1",
                paramLabel = "CERTIFICATE",
                arity = "0..1",
                description = "A SHA-256 fingerprint or a PEM file.")
        String certificate = "";

        @Option(
                names = "--from",
                paramLabel = "FILE",
                description =
                        "Instead: a CSV file of USER,CERTIFICATE, with or without a header row. Safe to repeat.")
        @Nullable Path file;

        @Override
        public void run() {
            if (file == null ? certificate.isEmpty() : !user.isEmpty()) {
                throw new Problem(
                        Problem.Kind.WRONG_ARGUMENTS,
                        "give either USER CERTIFICATE or --from FILE");
            }
            List<CertificateBinding> all =
                    file == null ? List.of(binding(user, certificate)) : read(file);
            CertificateChange change = CertificateChange.getDefaultInstance();
            for (int from = 0; from < all.size(); from += BATCH) {
                change =
                        stub().bindCertificates(
                                        BindCertificatesRequest.newBuilder()
                                                .addAllBindings(
                                                        all.subList(
                                                                from,
                                                                Math.min(from + BATCH, all.size())))
                                                .build());
            }
            done(
                    change,
                    all.size() == 1
                            ? "Bound 1 certificate."
                            : "Bound " + all.size() + " certificates.");
        }

        private static List<CertificateBinding> read(Path file) {
            try {
                return BindingList.read(Files.readAllBytes(file)).stream()
                        .map(row -> binding(row.user(), row.certificate()))
                        .toList();
            } catch (IOException | Refused | IllegalArgumentException e) {
                throw new Problem("cannot read " + file + ": " + e.getMessage());
            }
        }

        private static CertificateBinding binding(String user, String certificate) {
            return CertificateBinding.newBuilder()
                    .setUser(user)
                    .setFingerprint(fingerprint(certificate))
                    .build();
        }
    }

    @Command(
            name = "unbind",
            description = "Removes a certificate's binding, and closes its connections.")
    static final class Unbind extends Subcommand {
        @Parameters(
                paramLabel = "CERTIFICATE",
                description = "A SHA-256 fingerprint or a PEM file.")
        String certificate = "";

        @Override
        public void run() {
            done(
                    stub().unbindCertificate(
                                    UnbindCertificateRequest.newBuilder()
                                            .setFingerprint(fingerprint(certificate))
                                            .build()),
                    "The binding is removed, and its connections are closed.");
        }
    }

    @Command(name = "bindings", description = "Lists the certificates that are bound to users.")
    static final class Bindings extends Subcommand {
        @Mixin Listing listing = new Listing();

        @Option(names = "--user", paramLabel = "NAME", description = "Only those of this user.")
        String user = "";

        @Override
        public void run() {
            listing.run(parent.ctl, this::show);
        }

        private void show() {
            ListCertificateBindingsResponse found =
                    listing.read(
                            parent.ctl,
                            ListCertificateBindingsRequest.newBuilder().setUser(user).build(),
                            stub()::listCertificateBindings);
            Table table = new Table("!FINGERPRINT", "!USER");
            found.getBindingsList()
                    .forEach(each -> table.row(each.getFingerprint(), each.getUser()));
            parent.ctl.out().show(found, table);
        }
    }

    /**
     * Returns only the certificate, since the file may also hold its key. Returns an empty text
     * without a file.
     */
    static String pem(@Nullable Path file) {
        try {
            return file == null ? "" : PemFile.encode(CertificateFile.leaf(PemFile.read(file)));
        } catch (PemException | GeneralSecurityException e) {
            throw new Problem(String.valueOf(e.getMessage()));
        }
    }

    private static String fingerprint(String given) {
        Optional<String> digest = CertificateIds.parse(given);
        try {
            return digest.isPresent()
                    ? digest.get()
                    : CertificateIds.fingerprint(
                            CertificateFile.leaf(PemFile.read(Path.of(given))));
        } catch (PemException e) {
            throw new Problem(
                    e.getMessage() + "; give a PEM file or a SHA-256 fingerprint of 64 hex digits");
        }
    }
}
