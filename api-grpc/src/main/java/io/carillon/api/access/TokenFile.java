package io.carillon.api.access;

import io.carillon.api.text.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens that operators hand out. Each line of the file has a name, a role and the SHA-256 of
 * the token in hexadecimal digits; {@code #} begins a comment. The file is read again when it has
 * changed; one with an error changes nothing. Any thread.
 */
public final class TokenFile {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.api.access");
    private static final Pattern LINE =
            Pattern.compile("(\\S{1,128})\\s+(\\S+)\\s+(\\p{XDigit}{64})");

    /** The holder of a token. */
    record Holder(String name, Role role) {}

    private record Read(FileTime changed, Map<String, Holder> holders) {}

    private final Path file;
    private volatile Read latest;

    /**
     * Reads the file.
     *
     * @throws IOException if it can't be read, or has an error: the message names its line
     */
    public TokenFile(Path file) throws IOException {
        this.file = file;
        this.latest = read(file);
    }

    Optional<Holder> find(String token) {
        return Optional.ofNullable(current().get(sha256(token)));
    }

    /** The digest that stands for a token in the file. */
    public static String sha256(String token) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each Java has SHA-256", e);
        }
    }

    private Map<String, Holder> current() {
        Read known = latest;
        FileTime changed;
        try {
            changed = Files.getLastModifiedTime(file);
            if (changed.equals(known.changed())) {
                return known.holders();
            }
        } catch (IOException e) {
            LOG.warn("the tokens last read stay valid: {} can't be read: {}", file, e.toString());
            return known.holders();
        }
        try {
            latest = read(file);
            LOG.info("{} has changed: {} tokens", file, latest.holders().size());
        } catch (IOException e) {
            latest = new Read(changed, known.holders()); // says it once
            LOG.error("the tokens last read stay valid: {}", e.getMessage());
        }
        return latest.holders();
    }

    private static Read read(Path file) throws IOException {
        FileTime changed = Files.getLastModifiedTime(file);
        try {
            return new Read(changed, parse(file, TextFile.read(file).lines().toList()));
        } catch (CharacterCodingException e) {
            throw new IOException(file + " " + e.getMessage(), e);
        }
    }

    /**
     * Who has a token, by its digest in lower case.
     *
     * @throws IOException if a line has an error: the message names it
     */
    static Map<String, Holder> parse(Path file, List<String> lines) throws IOException {
        Map<String, Holder> holders = new HashMap<>();
        int number = 0;
        for (String line : lines) {
            number++;
            String text = line.strip();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            Matcher matcher = LINE.matcher(text);
            Optional<Role> role = matcher.matches() ? Role.of(matcher.group(2)) : Optional.empty();
            if (role.isEmpty()) {
                throw new IOException(
                        file
                                + ", line "
                                + number
                                + ": expected NAME ROLE DIGEST, with the role read, operate or"
                                + " admin and the token's SHA-256 in 64 hexadecimal digits");
            }
            holders.put(
                    matcher.group(3).toLowerCase(Locale.ROOT),
                    new Holder(matcher.group(1), role.get()));
        }
        return Map.copyOf(holders);
    }
}
