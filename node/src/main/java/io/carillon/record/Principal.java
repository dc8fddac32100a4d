package io.carillon.record;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A client's authenticated identity, to which access rules apply.
 *
 * @param userName null for an anonymous client
 * @param groups the user's groups, as reported by authentication
 */
public record Principal(@Nullable String userName, Set<String> groups) {
    public static final Principal ANONYMOUS = new Principal(null, Set.of());

    /** The pseudo-group of a client that services or databases authorize. */
    public static final String EXTERNAL = "\0e";

    public Principal {
        groups = Set.copyOf(groups);
    }

    public static Principal user(String name) {
        return new Principal(name, Set.of());
    }

    static Principal of(@Nullable String userName, Set<String> groups) {
        return userName == null && groups.isEmpty() ? ANONYMOUS : new Principal(userName, groups);
    }

    /** Writes it as fields. */
    public void putTo(FieldWriter out) {
        putGroups(out.putOptionalText(userName));
    }

    void putGroups(FieldWriter out) {
        out.putNumber(groups.size());
        // Sorted, because the order of an immutable set differs between JVMs.
        groups.stream().sorted().forEach(out::putText);
    }

    /** Reads what {@link #putTo} wrote. */
    public static Principal from(FieldReader in) {
        return of(in.getOptionalText(), getGroups(in));
    }

    static Set<String> getGroups(FieldReader in) {
        int count = in.getCount();
        Set<String> groups = new LinkedHashSet<>();
        for (int i = 0; i < count; i++) {
            groups.add(in.getText());
        }
        return groups;
    }
}
