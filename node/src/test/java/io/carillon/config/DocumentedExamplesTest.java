package io.carillon.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.carillon.docs.Manual;
import io.carillon.node.process.FileCheck;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every configuration in the manual passes the checks of {@code --check}, with sample files. */
final class DocumentedExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```yaml\n( *(\\w+):.*?) *```");
    private static final Pattern FILE =
            Pattern.compile(
                    "\\b(certificate|privateKey|authority|ca|tokens|file|\\w+(?:Ca|Crl|File)): ([\\w/.-]+)");

    @TempDir static Path directory;

    @BeforeAll
    static void writeSamples() throws Exception {
        X509Bundle ca =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=ca")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        X509Bundle node = new CertificateBuilder().ecp256().subject("CN=node").buildIssuedBy(ca);
        write("ca", ca.getCertificatePEM());
        write("certificate", node.getCertificatePEM());
        write("privateKey", node.getPrivateKeyPEM());
        write("clientCrl", emptyCrl(ca));
        write("headerFile", "Authorization: Bearer secret");
        write("secret", "secret");
        write("tokens", "ana admin " + "0".repeat(64));
        write("users", "");
        write("acl.yaml", Manual.example("acl.md", "YAML rules"));
    }

    static List<Arguments> examples() throws IOException {
        List<Arguments> examples = new ArrayList<>();
        for (String page : Manual.pages()) {
            BLOCK.matcher(Manual.read(page))
                    .results()
                    .filter(block -> CarillonConfig.KEYS.isPart(block.group(2)))
                    .forEach(block -> examples.add(Arguments.of(page, block.group(1))));
        }
        assertTrue(examples.size() >= 25, "only " + examples.size() + " were recognized");
        return examples;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void passesTheCheck(String page, String yaml) throws ConfigException {
        CarillonConfig config = Configs.read(withSampleFiles(yaml));
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream printer = new PrintStream(output, true, UTF_8);

        assertEquals(
                0,
                FileCheck.run(config, printer, printer),
                () -> page + ": " + output.toString(UTF_8));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("examples")
    void printedAndReadBackPrintsTheSame(String page, String yaml) throws ConfigException {
        String printed = printWithoutOrigins(withSampleFiles(yaml));

        assertEquals(printed, printWithoutOrigins(printed.replace("****", "secret")), page);
    }

    private static String printWithoutOrigins(String yaml) throws ConfigException {
        return Configs.effective(yaml, Map.of()).toYaml().replaceAll(" # test.yaml, line \\d+", "");
    }

    private static String withSampleFiles(String yaml) {
        return FILE.matcher(yaml)
                .replaceAll(
                        each -> "$1: " + directory.resolve(sample(each.group(1), each.group(2))));
    }

    private static String sample(String key, String path) {
        return switch (key) {
            case "authority", "clientCa", "keysCa" -> "ca";
            case "passwordFile", "clientSecretFile", "keysTokenFile" -> "secret";
            case "file" -> path.endsWith(".yaml") ? "acl.yaml" : "users";
            default -> key;
        };
    }

    private static String emptyCrl(X509Bundle ca) throws Exception {
        Instant now = Instant.now();
        byte[] der =
                new JcaX509v2CRLBuilder(ca.getCertificate(), Date.from(now))
                        .setNextUpdate(Date.from(now.plusSeconds(86_400)))
                        .build(
                                new JcaContentSignerBuilder("SHA256withECDSA")
                                        .build(ca.getKeyPair().getPrivate()))
                        .getEncoded();
        return "-----BEGIN X509 CRL-----\n"
                + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END X509 CRL-----\n";
    }

    private static void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }
}
