package io.carillon.node.init;

import io.carillon.text.HomePath;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code carillon init}: writes a secure configuration, and prints how to use it. */
@Command(
        name = "carillon init",
        sortOptions = false,
        description = {
            "Writes a configuration for remote devices: TLS, authentication, deny by default.",
            "Overwrites nothing, and prints the commands that connect a first device."
        })
public final class InitCommand {
    private static final String ACL =
            """
            # Whatever no rule allows is denied. Changes apply without a restart: see docs/acl.md.
            rules:
              # Each device has the topics below its user name.
              - allow: all
                topics: devices/%u/#
              # carillonctl user add NAME --generate --group backends
              - group: backends
                allow: all
                topics: devices/#
            """;

    @Parameters(
            paramLabel = "HOST",
            arity = "1..*",
            description = "DNS names or IP addresses that devices connect to.")
    List<String> names = new ArrayList<>();

    @Option(
            names = "--certificate",
            paramLabel = "FILE",
            description = "Certificate chain (PEM). Default: generate a CA and a certificate.")
    @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Its private key (PEM).")
    @Nullable Path key;

    @Option(names = "--port", paramLabel = "PORT", description = "TLS port. Default: 8883.")
    int port = 8883;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where to write. Default: ./HOST, or /etc/carillon/HOST with a package.")
    @Nullable Path directory;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory. Default: ./data, or /var/lib/carillon for the service.")
    @Nullable Path dataDirectory;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    boolean help;

    private final Optional<String> keyPassword =
            Optional.ofNullable(System.getenv(ServerCertificate.PASSWORD));

    private InitCommand() {}

    /** Takes the arguments after {@code init}, and returns the exit status. */
    public static int run(List<String> arguments, PrintStream out, PrintStream err) {
        return run(Installation.ofProcess(), arguments, out, err);
    }

    static int run(
            Installation installation, List<String> arguments, PrintStream out, PrintStream err) {
        InitCommand command = new InitCommand();
        CommandLine line =
                new CommandLine(command)
                        .setExpandAtFiles(false)
                        .registerConverter(Path.class, InitCommand::path);
        String cause;
        try {
            line.parseArgs(arguments.toArray(String[]::new));
            out.print(command.help ? line.getUsageMessage() : command.write(installation));
            return 0;
        } catch (CommandLine.ParameterException e) {
            cause = e.getMessage() + "; see carillon init --help";
        } catch (InitException e) {
            cause = e.getMessage();
        } catch (AccessDeniedException e) {
            cause = "no permission to create " + e.getFile() + "; use sudo, or another --dir";
        } catch (IOException e) {
            cause = "cannot create " + e.getMessage() + "; choose another directory with --dir";
        }
        err.println("carillon init: nothing was written: " + cause);
        return 1;
    }

    static Path path(String text) {
        if (text.isBlank() || text.chars().anyMatch(Character::isISOControl)) {
            throw new CommandLine.TypeConversionException(
                    "the path is empty or has control characters");
        }
        return Path.of(HomePath.expand(text)).toAbsolutePath().normalize();
    }

    private String write(Installation installation) throws InitException, IOException {
        if (port < 1 || port > 65_535) {
            throw new InitException("--port must be between 1 and 65535");
        }
        List<HostName> hosts = new ArrayList<>();
        for (String name : names) {
            hosts.add(HostName.parse(name));
        }
        Path parent = installation.serviceDirectory().orElse(path("."));
        Path target = directory != null ? directory : parent.resolve(hosts.getFirst().text());
        Optional<Path> service = installation.serviceDirectory().filter(target::startsWith);
        if (service.isPresent() && dataDirectory != null) {
            ServiceSandbox.requireWritable(dataDirectory);
        }

        NewFiles files = new NewFiles(target);
        ServerCertificate tls = serverCertificate(hosts, files, service.isPresent());
        Path acl = files.add("acl.yaml", NewFiles.PUBLIC, ACL);
        Path config =
                files.add(
                        "carillon.yaml",
                        NewFiles.PUBLIC,
                        configuration(hosts, tls, acl, service.isPresent()));
        files.write(service.isPresent());

        StringBuilder report = new StringBuilder();
        files.paths().forEach(file -> report.append("Created ").append(file).append('\n'));
        if (tls.ca().isPresent()) {
            report.append(
                    "Keep ca.key in a safe place: only carillon cert needs it, to issue and renew certificates.\n");
        }
        return report
                + "\n"
                + new NextSteps(
                                installation.bin(),
                                service,
                                config,
                                tls.ca(),
                                hosts.getFirst(),
                                port,
                                Optional.ofNullable(dataDirectory),
                                key != null && keyPassword.isPresent())
                        .text();
    }

    private ServerCertificate serverCertificate(
            List<HostName> hosts, NewFiles files, boolean service) throws InitException {
        if (certificate != null && key != null) {
            return ServerCertificate.existing(hosts, certificate, key, keyPassword, service);
        }
        if (certificate != null || key != null) {
            throw new InitException("give both --certificate and --key, or neither");
        }
        return ServerCertificate.generate(hosts, files, service);
    }

    private String configuration(
            List<HostName> hosts, ServerCertificate tls, Path acl, boolean service) {
        Path defaultData = service ? Installation.SERVICE_DATA : path("data");
        return """
               # All keys are in docs/configuration-reference.md.
               # The console, the admin API and the metrics stay on loopback.
               node:
                 dataDir: %s
               listeners:
                 tls:
                   type: mqtts
                   bind: '%s:%s'
                   tls:
                     certificate: %s
                     privateKey: %s
               auth:
                 allowAnonymous: false
               acl:
                 file: %s
               """
                .formatted(
                        quote(dataDirectory != null ? dataDirectory : defaultData),
                        hosts.stream().anyMatch(HostName::isIpv6) ? "[::]" : "0.0.0.0",
                        port,
                        quote(tls.certificate()),
                        quote(tls.key()),
                        quote(acl));
    }

    private static String quote(Path path) {
        return "'" + path.toString().replace("'", "''") + "'";
    }
}
