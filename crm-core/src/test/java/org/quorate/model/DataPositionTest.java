package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataPositionTest {

    private static Optional<DataPosition> read(String text) {
        return DataPosition.parse(text.replace("A", "3E11FA47-71CA-11E1-9E33-C80AA9429562")
                .replace("Z", "00000000-71ca-11e1-9e33-c80aa9429562"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"5|9|4", "9|5|0", "0|0-1-7|7", "0-1-7|0-2-9,1-2-3|5",
            "A:1-5|A:1-9|4",
            "A:1-3:7-9|A:1-10|4", "A:1-9|A:1-5, Z:4|1", "A:1-9|A:1-9:tag:1-2|2"})
    void countsMissingTransactions(String own, String other, long lacks) {
        assertThat(read(own).orElseThrow().missingFrom(read(other).orElseThrow())).isEqualTo(lacks);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon", "-1", "0-1", "A", "A:9-2", "A:1-5:3-7", "x:1",
            "99999999999999999999"})
    void rejectsInvalidPositions(String text) {
        assertThat(read(text)).isEmpty();
    }
}
