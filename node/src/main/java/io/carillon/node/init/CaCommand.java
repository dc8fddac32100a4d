package io.carillon.node.init;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.pem.CertificateAuthority;
import io.carillon.pem.PemException;
import io.carillon.text.TextFile;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code carillon cert}: works on files only, so the CA's key can stay away from the nodes. */
@Command(
        name = "carillon cert",
        description = {
            "Issues and renews certificates with the CA of carillon init. Needs no running node.",
            "To revoke one, use carillonctl cert revoke."
        })
public final class CaCommand {
    private static final int DAYS_MAX = 36_500;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "The directory with ca.pem. Default: the current one.")
    Path directory = InitCommand.path(".");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Print this help.")
    boolean help;

    static final class Signing {
        @Option(
                names = "--ca-key",
                paramLabel = "FILE",
                description = "Default: ca.key in DIR. If it is encrypted, set CA_KEY_PASSWORD.")
        @Nullable Path key;

        @Option(names = "--days", paramLabel = "DAYS", description = "Validity. Default: 824.")
        int days = CertificateAuthority.SERVER_DAYS;
    }

    static final class Devices {
        @Parameters(
                paramLabel = "NAME",
                description = "Devices; the name is the common name (CN), and so the user name.")
        List<String> names = new ArrayList<>();

        @Option(
                names = "--names",
                paramLabel = "FILE",
                description = "A file with one name per line.")
        @Nullable Path file;

        boolean isGiven() {
            return file != null || !names.isEmpty();
        }

        Set<String> read() throws IOException {
            Set<String> all = new LinkedHashSet<>(names);
            if (file != null) {
                TextFile.read(file)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty())
                        .forEach(all::add);
            }
            return all;
        }
    }

    private final PrintStream out;

    private CaCommand(PrintStream out) {
        this.out = out;
    }

    /** Takes the arguments after {@code cert}, and returns the exit status. */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return new CommandLine(new CaCommand(out))
                .setExpandAtFiles(false)
                .registerConverter(Path.class, InitCommand::path)
                .setOut(new PrintWriter(out, true, UTF_8))
                .setParameterExceptionHandler(
                        (e, _) -> fail(err, e.getMessage() + "; see carillon cert --help"))
                .setExecutionExceptionHandler((e, _, _) -> fail(err, describe(e)))
                .execute(arguments.toArray(String[]::new));
    }

    private static String describe(Exception failure) {
        return switch (failure) {
            case AccessDeniedException e -> "no permission for " + e.getFile() + "; use sudo";
            case NoSuchFileException e -> "there is no file " + e.getFile();
            case InitException _, PemException _ -> String.valueOf(failure.getMessage());
            default -> failure.toString();
        };
    }

    private static int fail(PrintStream err, String cause) {
        err.println("carillon cert: " + cause);
        return 1;
    }

    @Command(description = "Issues device certificates, as DIR/devices/NAME.pem and NAME.key.")
    void issue(
            @Mixin Devices devices,
            @Mixin Signing signing,
            @Option(
                            names = "--csr",
                            paramLabel = "PATH",
                            description =
                                    "Use the key of this CSR, or of each NAME.csr in this directory.")
                    @Nullable Path requests,
            @Option(names = "--replace", description = "Replace an existing certificate and key.")
                    boolean replace)
            throws InitException, IOException, GeneralSecurityException {
        Set<String> names = devices.read();
        if (!devices.isGiven() && requests != null && Files.isDirectory(requests)) {
            names.addAll(CaDirectory.namesIn(requests, ".csr"));
        }
        if (names.isEmpty()) {
            throw new InitException(
                    "no device is named; give NAME, --names, or --csr with a directory of NAME.csr");
        }
        boolean first = Files.notExists(files().devices());
        issuer(signing).issue(names, requests, replace);
        if (first) {
            out.println(
                    "To accept them, set the listener's tls.clientCa to "
                            + files().ca()
                            + " and tls.clientAuth to optional or required.");
        }
    }

    @Command(description = "Renews device certificates with the same keys.")
    void renew(
            @Mixin Devices devices,
            @Mixin Signing signing,
            @Option(
                            names = "--expiring",
                            paramLabel = "DAYS",
                            description =
                                    "Only those that expire within DAYS; of all devices unless some are named.")
                    @Nullable Integer expiring)
            throws InitException, IOException, GeneralSecurityException {
        if (!devices.isGiven() && expiring == null) {
            throw new InitException("give NAME, --names or --expiring");
        }
        issuer(signing)
                .renew(
                        devices.isGiven()
                                ? devices.read()
                                : new LinkedHashSet<>(files().deviceNames()),
                        horizon(expiring));
    }

    @Command(
            name = "renew-server",
            description = "Renews DIR/server.pem with the same key and names.")
    void renewServer(
            @Mixin Signing signing,
            @Parameters(paramLabel = "HOST", description = "DNS names or IP addresses to add.")
                    @Nullable List<String> added,
            @Option(names = "--remove", paramLabel = "HOST", description = "A name to remove.")
                    @Nullable List<String> removed)
            throws InitException, IOException, GeneralSecurityException {
        issuer(signing)
                .renewServer(
                        added == null ? List.of() : added, removed == null ? List.of() : removed);
    }

    @Command(
            description = "Lists the certificates of the CA, the server and the devices by expiry.")
    void list(
            @Option(
                            names = "--expiring",
                            paramLabel = "DAYS",
                            description = "Only those that expire within DAYS, or have expired.")
                    @Nullable Integer expiring)
            throws InitException, IOException {
        CaDirectory files = files();
        Instant horizon = horizon(expiring);
        List<Path> all =
                new ArrayList<>(
                        Stream.of(files.ca(), files.server()).filter(Files::exists).toList());
        for (String name : files.deviceNames()) {
            all.add(files.certificate(name));
        }
        String row = "%-20s  %-32s  %s";
        Set<String> rows = new TreeSet<>();
        for (Path file : all) {
            X509Certificate certificate = CaDirectory.read(file);
            Instant end = certificate.getNotAfter().toInstant();
            if (end.isBefore(horizon)) {
                rows.add(
                        row.formatted(
                                end,
                                certificate.getSerialNumber().toString(16),
                                directory.relativize(file)));
            }
        }
        out.println(row.formatted("VALID UNTIL", "SERIAL", "FILE"));
        rows.forEach(out::println);
    }

    private static Instant horizon(@Nullable Integer days) throws InitException {
        if (days != null && days < 0) {
            throw new InitException("--expiring must not be negative");
        }
        return days == null ? Instant.MAX : Instant.now().plus(Duration.ofDays(days));
    }

    private CaDirectory files() throws InitException {
        CaDirectory files = new CaDirectory(directory);
        if (Files.notExists(files.ca())) {
            throw new InitException(
                    "there is no file "
                            + files.ca()
                            + "; give the directory of carillon init with --dir");
        }
        return files;
    }

    private CertificateIssuer issuer(Signing signing) throws InitException, IOException {
        if (signing.days < 1 || signing.days > DAYS_MAX) {
            throw new InitException("--days must be between 1 and " + DAYS_MAX);
        }
        return new CertificateIssuer(files(), files().authority(signing.key), signing.days, out);
    }
}
