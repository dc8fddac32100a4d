package io.carillon.api.cli.importer;

import io.carillon.text.TextFile;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A password file to write. Accepts only lines that a node can read. */
public final class UserFile {
    /** The bcrypt hashes that a node accepts. */
    public static final Pattern BCRYPT =
            Pattern.compile("\\$2[aby]\\$(0[4-9]|1[0-4])\\$[./A-Za-z0-9]{53}");

    private static final int USER_LENGTH_MAX = 1_024;

    private final Findings findings;
    private final Map<String, String> hashes = new TreeMap<>();

    public UserFile(Findings findings) {
        this.findings = findings;
    }

    public Map<String, String> hashes() {
        return Collections.unmodifiableMap(hashes);
    }

    public void add(String name, String hash) {
        if (name.isEmpty()
                || name.length() > USER_LENGTH_MAX
                || name.startsWith("#")
                || name.contains(":")
                || !name.equals(TextFile.strip(name))
                || (name + hash).chars().anyMatch(Character::isISOControl)) {
            findings.dropped(
                    "user",
                    name,
                    "a name must have no colon, control character, surrounding whitespace or leading #");
        } else if (hashes.putIfAbsent(name, hash) == null) {
            findings.imported("user", name);
        } else if (!hash.equals(hashes.get(name))) {
            findings.loses("user", name, "has several passwords; only the first counts");
        }
    }

    public String text() {
        return hashes.entrySet().stream()
                .map(user -> user.getKey() + ":" + user.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
