package io.carillon.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses sizes. As in Kubernetes, {@code Gi} and {@code GiB} are binary, {@code G} and {@code GB}
 * decimal.
 */
public final class ByteSize {
    public static final String FORM = "a size such as 64KiB, 1.5GiB, 10GB or 500 (bytes)";

    /**
     * Excludes {@code 512m} and {@code 1g}, which are binary to Docker and Java, and {@code Mb},
     * which is bits.
     */
    private static final Pattern SIZE =
            Pattern.compile("(\\d{1,18}(?:\\.\\d{1,18})?) ?((?i:[KMGT]iB?)|[kKMGT]B?|[kmgt]b|B?)");

    private ByteSize() {}

    /** The bytes, rounded down and at most {@link Long#MAX_VALUE}; empty if it is not a size. */
    public static OptionalLong parse(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        BigDecimal count = new BigDecimal(size.group(1));
        String unit = size.group(2).toUpperCase(Locale.ROOT);
        int power = unit.isEmpty() ? 0 : "BKMGT".indexOf(unit.charAt(0));
        if (power == 0 && count.scale() > 0) {
            return OptionalLong.empty();
        }
        BigDecimal factor = BigDecimal.valueOf(unit.contains("I") ? 1_024 : 1_000).pow(power);
        return OptionalLong.of(
                count.multiply(factor).min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
    }
}
