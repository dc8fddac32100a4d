package io.carillon.compare;

import io.carillon.bench.picture.Numbers;
import java.util.ArrayList;
import java.util.List;

/** A value that only some loads report. */
enum ExtraFigure {
    PER_MESSAGE("publishMicrosMean", 1, "%s µs per message"),
    SYNC("diskSyncMicrosP50", 1, "the disk's own sync %s µs"),
    PER_CONNECTION("brokerBytesPerConnection", 1_024, "%s KiB per connection"),
    PER_FILTER("brokerBytesPerFilter", 1, "%s bytes per filter"),
    PUBACK_P50("pubackMicrosP50", 1, "PUBACK p50 %s µs"),
    PUBACK_P99("pubackMicrosP99", 1, "PUBACK p99 %s µs"),
    LATE("lateMicrosP99", 1, "sent late p99 %s µs"),
    FULL("fullHandshakes", 1, "%s full handshakes"),
    RESUMED("resumedHandshakes", 1, "%s resumed");

    private final String key;
    private final double unit;
    private final String form;

    ExtraFigure(String key, double unit, String form) {
        this.key = key;
        this.unit = unit;
        this.form = form;
    }

    /** The extra figures from a broker's rounds of a load, comma-separated. */
    static String describe(Results results, String load, String broker) {
        List<String> words = new ArrayList<>();
        for (ExtraFigure extra : values()) {
            double value = results.median(load, broker, extra.key) / extra.unit;
            if (Double.isFinite(value)) {
                words.add(extra.form.formatted(Numbers.brief(value)));
            }
        }
        return String.join(", ", words);
    }
}
