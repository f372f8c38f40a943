package org.quorate.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionParserTest {

    private final OptionParser parser = new OptionParser().flag("quiet", "-q").value("name", "-n")
            .optionalValue("p");

    private static List<String> words(String line) {
        return List.of(line.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -n x a         | name=x        | a
            a -qnx b       | quiet= name=x | a b
            --name=x=y -   | name=x=y      | -
            --name -q      | name=-q       | ''
            -p -q -p x     | p= quiet= p=x | ''
            -q -- -n a     | quiet=        | -n a""")
    void readsAsGetoptDoes(String line, String uses, String others) {
        var given = parser.parse(words(line));

        assertThat(given.uses()).map(use -> use.name() + "=" + use.value()).isEqualTo(words(uses));
        assertThat(String.join(" ", given.words())).isEqualTo(others);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --nmae x  | unknown option '--nmae'; did you mean '--name'?
            -quiet    | unknown option '-quiet'; did you mean '--quiet'?
            -x        | unknown option '-x'; expected --name, --quiet, -p
            -qn       | the value of -n is missing
            --quiet=1 | --quiet takes no value""")
    void saysWhatWouldBeRight(String line, String message) {
        assertThatThrownBy(() -> parser.parse(words(line))).hasMessage(message);
    }

    @Test
    void leavesTheOptionsOfASubcommandAlone() {
        assertThat(parser.endingAtFirstWord().parse(words("-q move -n -- x")).words())
                .isEqualTo(words("move -n -- x"));
    }
}
