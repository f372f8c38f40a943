package org.quorate.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.Difference;
import org.quorate.model.edit.EditResult;
import org.quorate.model.edit.Layouts;

class RoundTripPropertyTest {

    static LongStream seeds() {
        return LongStream.range(0, 200);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void readsWhatItPrints(long seed) {
        var configuration = new RandomCrmConfigurations(new Random(seed)).configuration();

        var text = new Printer(AgentKnowledge.NONE).print(configuration, Printer.Arrangement.AS_DEFINED);
        var parsed = CrmLanguage.parse(text, AgentKnowledge.NONE);

        assertThat(parsed.problems()).as(text).isEmpty();
        if (text.contains("xml <")) {
            assertThat(asWritten(parsed.configuration())).as(text).isEqualTo(asWritten(configuration));
        } else {
            assertThat(parsed.configuration()).as(text).isEqualTo(configuration);
        }
    }

    /**
     * Normalizes a configuration: reads it back from XML, drops unreferenced ids, and sorts the resources by
     * id.
     */
    private static Configuration asWritten(Configuration configuration) {
        var read = Layouts.ofObjects((_, layout) -> layout.withIds(Map.of()))
                .in(ConfigurationReader.configuration(ConfigurationCib.element(configuration)));
        return read
                .withResources(read.resources().stream().sorted(Comparator.comparing(Resource::id)).toList());
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void applyingADifferenceYieldsTheTarget(long seed) {
        var random = new Random(seed);
        var from = new RandomCrmConfigurations(random).configuration();
        var to = new RandomCrmConfigurations(random).configuration();

        var edits = Difference.between(from, to);

        assertThat(ConfigurationEdits.apply(from, edits)).isInstanceOf(EditResult.Edited.class);
        var result = ((EditResult.Edited) ConfigurationEdits.apply(from, edits)).configuration();
        assertThat(Difference.between(result, to)).isEmpty();
        assertThat(Difference.between(to, to)).isEmpty();
    }
}
