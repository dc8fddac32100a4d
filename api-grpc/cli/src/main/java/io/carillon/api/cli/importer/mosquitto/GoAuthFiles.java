package io.carillon.api.cli.importer.mosquitto;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.carillon.api.cli.connect.Problem;
import io.carillon.api.cli.importer.Findings;
import io.carillon.api.cli.importer.SourceFiles;
import io.carillon.api.cli.importer.UserFile;
import io.carillon.api.cli.importer.acl.AccessRule;
import io.carillon.api.cli.importer.acl.AccessRule.Action;
import io.carillon.api.cli.importer.acl.Placeholders;
import io.carillon.api.cli.importer.acl.Who;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The passwords and rules of mosquitto-go-auth's files backend, whose meaning differs from
 * Mosquitto's own files.
 */
final class GoAuthFiles {
    private static final Pattern PBKDF2 =
            Pattern.compile(
                    "(?:PBKDF2\\$|\\$pbkdf2-)sha(256|512)\\$(?:l=\\d+,)?(?:i=)?([1-9]\\d{0,6})(?:,l=\\d+)?\\$([^$]{1,256})\\$([^$]{1,1024})");
    private static final Pattern RULE =
            Pattern.compile(
                    "(topic|pattern)\\s+(?:(read|write|readwrite|subscribe|deny)\\s+(.+)|(\\S+))");

    private GoAuthFiles() {}

    /** The hashes as written, by user. The last line of a user counts. */
    static Map<String, String> accounts(Path file) {
        Map<String, String> hashes = new LinkedHashMap<>();
        SourceFiles.text(file)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length == 2)
                .forEach(fields -> hashes.put(fields[0], fields[1].strip()));
        return hashes;
    }

    /** The hash as a node reads it; empty if it is unusable. */
    static String hash(String user, String hash, boolean base64Salt, Findings findings) {
        return UserFile.BCRYPT.matcher(hash).matches()
                ? hash
                : pbkdf2(hash, base64Salt).orElseGet(() -> Passwords.checked(user, hash, findings));
    }

    private static Optional<String> pbkdf2(String hash, boolean base64Salt) {
        Matcher parts = PBKDF2.matcher(hash);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > 2_000_000) {
            return Optional.empty();
        }
        try {
            byte[] salt =
                    base64Salt
                            ? Base64.getDecoder().decode(parts.group(3))
                            : parts.group(3).getBytes(UTF_8);
            byte[] key = Base64.getDecoder().decode(parts.group(4));
            Base64.Encoder encoder = Base64.getEncoder().withoutPadding();
            return key.length < 16
                    ? Optional.empty()
                    : Optional.of(
                            String.join(
                                    "$",
                                    "$pbkdf2-sha" + parts.group(1),
                                    "i=" + parts.group(2),
                                    encoder.encodeToString(salt),
                                    encoder.encodeToString(key)));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * The rules, denials first. The plugin skips the sections of users that its password file
     * lacks.
     */
    static List<AccessRule> rules(Path file, Predicate<String> isAccount, Findings findings) {
        List<AccessRule> rules = new ArrayList<>();
        String user = null;
        int number = 0;
        for (String line : SourceFiles.text(file).lines().map(String::strip).toList()) {
            number++;
            Matcher parts = RULE.matcher(line);
            if (line.matches("user\\s.+")) {
                user = line.substring("user".length()).strip();
            } else if (!parts.matches()) {
                if (!line.isEmpty() && !line.startsWith("#")) {
                    throw new Problem(
                            file
                                    + ":"
                                    + number
                                    + ": expected 'user NAME' or 'topic|pattern [read|write|readwrite|subscribe|deny] FILTER'; fix the line");
                }
            } else if (user == null || parts.group(1).equals("pattern")) {
                rulesOf(parts, Who.EVERYBODY, findings)
                        .forEach(
                                rule ->
                                        Placeholders.translate(rule, Placeholders.PERCENT, findings)
                                                .ifPresent(rules::add));
            } else if (isAccount.test(user)) {
                rulesOf(parts, Who.ofUser(user), findings)
                        .forEach(rule -> rules.add(rule.verbatim()));
            } else {
                findings.leftOut(
                        "access rule",
                        "user " + user,
                        "mosquitto-go-auth ignores it, because its password file lacks this user");
            }
        }
        rules.sort(Comparator.comparing(AccessRule::allows));
        return rules;
    }

    private static List<AccessRule> rulesOf(Matcher line, Who who, Findings findings) {
        String access = Objects.requireNonNullElse(line.group(2), "readwrite");
        String filter = line.group(line.group(2) == null ? 4 : 3);
        if (access.equals("read") && filter.equals("#")) {
            findings.gains("access rule", line.group(), "also allows subscribing to # itself");
        }
        List<Action> actions =
                switch (access) {
                    case "read" -> List.of(Action.SUBSCRIBE, Action.RECEIVE);
                    case "write" -> List.of(Action.PUBLISH);
                    case "subscribe" -> List.of(Action.SUBSCRIBE);
                    default -> List.of(Action.PUBLISH, Action.SUBSCRIBE, Action.RECEIVE);
                };
        // As a default, a denial hides the file's later rules but lets another backend allow.
        return actions.stream()
                .map(
                        action ->
                                new AccessRule(who, !access.equals("deny"), action, filter)
                                        .includingDollar())
                .map(rule -> rule.allows() ? rule : rule.asDefault())
                .toList();
    }
}
