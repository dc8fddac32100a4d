package io.carillon.compare;

import io.carillon.testing.HarnessException;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A broker that the user has started.
 *
 * @param pid its process; without it neither CPU time nor memory is known
 */
record ExternalBroker(String name, String host, int port, OptionalLong pid) {
    private static final Pattern FORM =
            Pattern.compile(
                    "(?<name>[\\w.+-]+)=(?<host>\\[[^\\]]+\\]|[^:\\[\\]]+):(?<port>\\d{1,5})"
                            + "(:(?<pid>\\d{1,9}))?");

    /**
     * Reads {@code name=host:port} or {@code name=host:port:pid}.
     *
     * @throws HarnessException if it is neither
     */
    static ExternalBroker parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches() || port(matcher) > 65_535 || port(matcher) == 0) {
            throw new HarnessException(
                    "a broker is given as NAME=HOST:PORT or NAME=HOST:PORT:PID, for example"
                            + " emq=127.0.0.1:1883:4711, not '"
                            + text
                            + "'");
        }
        String pid = matcher.group("pid");
        return new ExternalBroker(
                matcher.group("name"),
                matcher.group("host"),
                port(matcher),
                pid == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(pid)));
    }

    String address() {
        return host + ":" + port;
    }

    private static int port(Matcher matcher) {
        return Integer.parseInt(matcher.group("port"));
    }
}
