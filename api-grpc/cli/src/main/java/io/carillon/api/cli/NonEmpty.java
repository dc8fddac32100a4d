package io.carillon.api.cli;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Rejects the empty value of an unset shell variable, where omitting the option would select more.
 */
final class NonEmpty implements ITypeConverter<String> {
    @Override
    public String convert(String value) {
        if (value.isBlank()) {
            throw new TypeConversionException("the value is empty; give one, or omit the option");
        }
        return value;
    }
}
