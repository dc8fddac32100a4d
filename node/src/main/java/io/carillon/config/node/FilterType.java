package io.carillon.config.node;

import io.carillon.config.schema.InvalidValue;
import io.carillon.config.schema.Types;
import io.carillon.config.schema.ValueType;
import io.carillon.mqtt.packet.InvalidTopic;
import io.carillon.mqtt.packet.TopicFilter;
import java.util.List;

/** A topic filter as a configuration value. */
class FilterType implements ValueType<String> {
    @Override
    public String parse(String text) throws InvalidValue {
        try {
            return TopicFilter.of(text).text();
        } catch (InvalidTopic _) {
            throw new InvalidValue(
                    Types.quote(text)
                            + " is not a topic filter such as devices/+/commands/#"
                            + (text.contains(",")
                                    ? "; give several as a list, under filters"
                                    : ""));
        }
    }

    @Override
    public String format(String value) {
        return value;
    }

    @Override
    public List<String> takes() {
        return List.of("a topic filter");
    }

    @Override
    public boolean mayHoldComma() {
        return true;
    }
}
