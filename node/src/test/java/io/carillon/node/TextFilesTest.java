package io.carillon.node;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.carillon.api.access.TokenFile;
import io.carillon.auth.acl.AclFile;
import io.carillon.auth.password.PasswordFile;
import io.carillon.config.ConfigReader;
import io.carillon.pem.CertificateFile;
import io.carillon.pem.KeyPassword;
import io.carillon.pem.PemFile;
import io.carillon.pem.PrivateKeys;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever people write is read in the same encodings. */
@AnalyzeClasses(packages = "io.carillon", importOptions = ProductClasses.class)
final class TextFilesTest {
    private static final String HASH =
            "$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW";

    private static final Set<String> READS =
            Set.of("lines", "newBufferedReader", "readAllLines", "readString");

    /** Those of the program itself and of the system. */
    private static final Set<String> OF_PROGRAMS =
            Set.of(
                    "io.carillon.admin.Backups",
                    "io.carillon.api.cli.Restoration",
                    "io.carillon.api.access.SocketTable",
                    "io.carillon.node.BackupRestore",
                    "io.carillon.node.SystemVolume",
                    "io.carillon.storage.rocks.DataDirectory",
                    "io.carillon.storage.rocks.Diagnosis");

    /** All others go through {@link io.carillon.text.TextFile}. */
    @ArchTest
    static final ArchRule ONE_READS_THE_FILES_OF_PEOPLE =
            noClasses()
                    .that(
                            describe(
                                    "don't read files of programs",
                                    (JavaClass type) -> !OF_PROGRAMS.contains(type.getName())))
                    .and()
                    // For tests: in a jar that the modules share.
                    .resideOutsideOfPackage("io.carillon.generated")
                    .should()
                    .callMethodWhere(
                            describe(
                                    "a reader of text in Files",
                                    (JavaMethodCall call) ->
                                            call.getTargetOwner().isEquivalentTo(Files.class)
                                                    && READS.contains(call.getName())));

    private interface Reader {
        Object read(Path file) throws Exception;
    }

    static Stream<Arguments> files() throws Exception {
        X509Bundle server =
                new CertificateBuilder()
                        .ecp256()
                        .subject("CN=server")
                        .setIsCertificateAuthority(true)
                        .buildSelfSigned();
        KeyPassword none = new KeyPassword(Optional.empty(), "a.password");
        ConfigReader config = new ConfigReader(Map.of(), "host");
        return Stream.of(
                file(
                        "carillon.yaml",
                        "node: {name: n1}",
                        file -> config.read(Optional.of(file), List.of())),
                file("users", "ann:" + HASH, PasswordFile::open),
                file("acl", "topic read news/#", AclFile::open),
                file("acl.yaml", "rules: [{allow: all, topics: a}]", AclFile::open),
                file("admin-tokens", "ana read " + "0".repeat(64), TokenFile::new),
                file("server.pem", server.getCertificatePEM(), CertificateFile::read),
                file(
                        "server.key",
                        server.getPrivateKeyPEM(),
                        file -> PrivateKeys.read(PemFile.read(file), none)));
    }

    private static Arguments file(String name, String text, Reader reader) {
        return Arguments.of(name, text, reader);
    }

    @MethodSource("files")
    @ParameterizedTest(name = "{0}")
    void editorsLeaveMarksAndLineEnds(String name, String text, Reader reader, @TempDir Path folder)
            throws Exception {
        Path file = folder.resolve(name);
        String windows = text.replace("\n", "\r\n");
        for (String saved : List.of(text, "\uFEFF" + windows, windows + " \r\n\r\n")) {
            assertNotNull(reader.read(Files.writeString(file, saved)));
        }
    }

    @MethodSource("files")
    @ParameterizedTest(name = "{0}")
    void utf16IsRefusedByName(String name, String text, Reader reader, @TempDir Path folder)
            throws Exception {
        Path file = folder.resolve(name);
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            for (String saved : List.of("\uFEFF" + text + "\r\n", text)) {
                Files.writeString(file, saved, charset);
                String cause =
                        String.valueOf(
                                assertThrows(Exception.class, () -> reader.read(file))
                                        .getMessage());
                assertTrue(cause.endsWith(file + " is in UTF-16; save it in UTF-8"), cause);
            }
        }
    }
}
