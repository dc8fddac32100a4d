package io.carillon.sink.http;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.carillon.config.sink.InfluxConfig;
import io.carillon.config.sink.InfluxConfig.FieldType;
import io.carillon.config.sink.StrictJson;
import io.carillon.sink.api.RecordRefused;
import io.carillon.sink.api.Screening;
import io.carillon.sink.api.SinkMessage;
import io.carillon.sink.http.LineProtocol.TypedField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads InfluxDB's reports of dropped points, which give a count and the first cause. One thread.
 */
final class PartialWrites {
    private static final Pattern CONFLICT =
            Pattern.compile(
                    "input field \"(.{1,1024}?)\" on measurement \"(.{1,1024}?)\" is type (float|integer|boolean|string), already exists as type (\\w+)");
    private static final Pattern DROPPED = Pattern.compile(" dropped=(\\d{1,9})$");
    private static final int TAKEN_MAX = 10_000;

    /** Types and reports are per shard, and no shard is shorter than this. */
    private static final long SHARD_MILLIS_MIN = 3_600_000;

    private final InfluxConfig config;
    private final Set<TypedField> taken = new HashSet<>();

    PartialWrites(InfluxConfig config) {
        this.config = config;
    }

    LineProtocol point(SinkMessage message) {
        return new LineProtocol(config, message, taken);
    }

    /**
     * Returns true if a conflicting field now has another name, so that the batch is worth sending
     * again. Configured names and types stay.
     */
    boolean avoidConflict(String response) {
        Matcher conflict = CONFLICT.matcher(error(response));
        if (!conflict.find()) {
            return false;
        }
        TypedField field = fieldOf(conflict);
        boolean needsTypes = field.type() == FieldType.FLOAT && conflict.group(4).equals("integer");
        return config.fields().isEmpty()
                && !config.types().containsKey(field.name())
                && !needsTypes
                && taken.size() < TAKEN_MAX
                && taken.add(field);
    }

    /** The messages that the response accounts for. */
    Screening dropped(List<SinkMessage> batch, String response, String reason)
            throws RecordRefused {
        String error = error(response);
        Matcher count = DROPPED.matcher(error);
        int dropped = count.find() ? Integer.parseInt(count.group(1)) : 0;
        if (dropped == 0 || dropped > batch.size()) {
            return Screening.NONE;
        }
        Matcher conflict = CONFLICT.matcher(error);
        List<SinkMessage> culprits = List.of();
        boolean complete = true;
        if (conflict.find()) {
            culprits = withField(batch, fieldOf(conflict));
            if (culprits.size() > dropped || (culprits.size() < dropped && !isOneShard(batch))) {
                return Screening.NONE;
            }
            complete = culprits.size() == dropped && isOneShard(batch);
        } else if (error.endsWith(
                "partial write: points beyond retention policy" + count.group())) {
            culprits =
                    batch.stream()
                            .sorted(Comparator.comparingLong(each -> each.stamp().millis()))
                            .limit(dropped)
                            .sorted(Comparator.comparingLong(each -> each.queued().seq()))
                            .toList();
        }
        Screening.Rest rest = complete ? Screening.Rest.STORED : Screening.Rest.ACCEPTED;
        return new Screening(
                culprits.stream().map(each -> RecordRefused.likely(reason, each)).toList(),
                dropped == batch.size() ? Screening.Rest.UNTESTED : rest);
    }

    private List<SinkMessage> withField(List<SinkMessage> batch, TypedField field)
            throws RecordRefused {
        List<SinkMessage> found = new ArrayList<>();
        for (SinkMessage message : batch) {
            if (point(message).has(field)) {
                found.add(message);
            }
        }
        return found;
    }

    private static boolean isOneShard(List<SinkMessage> batch) {
        return batch.stream()
                        .mapToLong(each -> each.stamp().millis() / SHARD_MILLIS_MIN)
                        .distinct()
                        .count()
                == 1;
    }

    private static TypedField fieldOf(Matcher conflict) {
        FieldType type =
                switch (conflict.group(3)) {
                    case "float" -> FieldType.FLOAT;
                    case "integer" -> FieldType.INTEGER;
                    case "boolean" -> FieldType.BOOLEAN;
                    default -> FieldType.STRING;
                };
        return new TypedField(conflict.group(2), conflict.group(1), type);
    }

    /** InfluxDB 1 has it in {@code error}, and InfluxDB 2 in {@code message}. */
    private static String error(String response) {
        return StrictJson.parse(response.strip()) instanceof JsonObject body
                        && body.get(body.has("error") ? "error" : "message")
                                instanceof JsonPrimitive text
                ? text.getAsString()
                : "";
    }
}
