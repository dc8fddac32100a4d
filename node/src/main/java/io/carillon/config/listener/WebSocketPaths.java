package io.carillon.config.listener;

import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.ValueType;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The value of {@code listeners.NAME.path}: one path, several, or {@code *} for any. */
final class WebSocketPaths implements ValueType<List<String>> {
    private static final ValueType<String> ONE =
            Types.text(Pattern.compile("/[A-Za-z0-9._~/-]{0,255}"), "a path such as /mqtt");
    private static final ValueType<List<String>> SEVERAL = Types.list(ONE);

    @Override
    public List<String> parse(String text) throws InvalidValue {
        return text.equals(ListenerConfig.ANY_PATH) ? List.of(text) : SEVERAL.parse(text);
    }

    @Override
    public String format(List<String> value) {
        return SEVERAL.format(value);
    }

    @Override
    public List<String> takes() {
        return Stream.of(ONE.takes(), SEVERAL.takes(), List.of(ListenerConfig.ANY_PATH))
                .flatMap(List::stream)
                .toList();
    }
}
