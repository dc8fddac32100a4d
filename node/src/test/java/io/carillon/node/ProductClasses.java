package io.carillon.node;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import java.util.stream.Stream;

/** Excludes tests, the test kit and generated classes from architecture rules. */
final class ProductClasses implements ImportOption {
    @Override
    public boolean includes(Location location) {
        return ImportOption.Predefined.DO_NOT_INCLUDE_TESTS.includes(location)
                && Stream.of(
                                "-tests.jar",
                                "/io/carillon/testing/",
                                "/io/carillon/api/v1/",
                                "/io/carillon/api/between/")
                        .noneMatch(location::contains);
    }
}
