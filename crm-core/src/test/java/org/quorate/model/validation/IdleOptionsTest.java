package org.quorate.model.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Problem;
import org.quorate.state.Story;

class IdleOptionsTest {

    private static Configuration with(String property, String value) {
        return Configuration.EMPTY.withProperties(List.of(NvSet.of(Map.of(property, value))));
    }

    @Test
    void refusesOptionsThatWouldBeIgnored() {
        for (var name : List.of("transition-delay", "crmd-transition-delay")) {
            assertThat(IdleOptions.of(with(name, "5s"))).singleElement().extracting(Problem::path)
                    .isEqualTo("property " + name);
            assertThat(IdleOptions.of(with(name, "0"))).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"monitor,start-delay,5s,0", "stop,start-delay,5s,1", "monitor,interval-origin,02:00,0",
            "monitor,interval-origin,night,1", "backup,interval,1h,1", "backup,interval,0,0"})
    void refusesOperationTimesThatCannotBeHonoured(String action, String name, String value, int problems) {
        var operation = new Operation(action, new TreeMap<>(Map.of(name, value)), NvSet.of(Map.of()));
        var primitive = Story.primitive("a").withOperations(List.of(operation));

        assertThat(IdleOptions.of(Configuration.EMPTY.withResources(List.of(primitive)))).hasSize(problems);
    }
}
