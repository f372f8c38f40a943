package org.quorate.crmsh.completion;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ban <rsc> [<node>] [force]; ''; <rsc>
            ban <rsc> [<node>] [force]; web; <node> force
            ban <rsc> [<node>] [force]; web n1 force; ''
            load [xml] update|replace <file>; xml; update replace
            load [xml] update|replace <file>; update; <file>
            start [--all | <node>...]; n1 n2; <node>
            start [--all | <node>...]; --all; ''
            events [--since <time>] [--node <node>]; --since 1h --node; <node>
            modgroup <g> add <id> | modgroup <g> remove <id>; g; add remove
            odd [[a] ...] ... ] b; a a; a
            '';  a; ''
            """)
    void listsThePossibleNextArguments(String usage, String typed, String expected) {
        var arguments = typed.isEmpty() ? List.<String>of() : List.of(typed.split(" ", -1));

        assertThat(String.join(" ", Usage.next(usage, arguments))).isEqualTo(expected);
    }
}
