package io.carillon.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ByteSizeTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "500 B, 500",
        "10GB, 10000000000",
        "10G, 10000000000",
        "10gb, 10000000000",
        "10Gi, 10737418240",
        "1.5GiB, 1610612736",
        "1 mib, 1048576",
        "64kB, 64000",
        "64KB, 64000",
        "0.1KiB, 102",
        "2.3TB, 2300000000000",
        "999999999999999999TiB, 9223372036854775807"
    })
    void readsDecimalAndBinaryUnits(String text, long bytes) {
        assertEquals(OptionalLong.of(bytes), ByteSize.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "GB", "-1GB", "1.5", "1.000B", "1,5GB", "512m", "10Mb", "1e9", "1iB"})
    void rejectsWhatIsAmbiguous(String text) {
        assertEquals(OptionalLong.empty(), ByteSize.parse(text));
    }
}
