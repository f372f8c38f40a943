package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.configure.Selection;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Printer;
import org.quorate.language.TextDiff;
import org.quorate.model.Configuration;

class NamesTest {

    private static final List<String> NAMES = List.of("show", "save", "set", "refresh", "restart");

    @Test
    void prefersAnExactMatchThenAUniquePrefix() {
        assertThat(Names.match("set", NAMES)).isEqualTo(new Names.Match.One("set"));
        assertThat(Names.match("sh", NAMES)).isEqualTo(new Names.Match.One("show"));
        assertThat(Names.match("rfrsh", NAMES)).isEqualTo(new Names.Match.None("; did you mean 'refresh'?"));
        assertThat(Names.match("re", NAMES)).isEqualTo(new Names.Match.Several(List.of("refresh",
                "restart")));
        assertThat(Names.match("shwo", NAMES)).isEqualTo(new Names.Match.None("; did you mean 'show'?"));
    }

    private static Set<String> words(Level level) {
        var words = new TreeSet<String>(level instanceof RootLevel ? RootLevel.LEVELS : Set.of());
        for (var command : level.commands()) {
            words.add(command.name());
            words.addAll(command.aliases());
        }
        return words;
    }

    /** Commands added since the release must not change the meaning of an abbreviation. */
    @Test
    void releasedAbbreviationsKeepTheirMeaning() {
        var shell = new Shell(new Session(new Transcript(), ShellOptions.NONE,
                new DaemonPlace(Path.of("/none"), Path.of("/none"), Path.of("/none"))));
        for (var level : ReleasedWords.levels()) {
            var released = ReleasedWords.of(level);
            var now = words(level.isEmpty() ? shell.root() : shell.level(level));
            assertThat(now).as(level).containsAll(released);
            for (var word : released) {
                for (int length = 1; length < word.length(); length++) {
                    var beginning = word.substring(0, length);
                    if (Names.match(beginning, released) instanceof Names.Match.One meant) {
                        assertThat(Names.match(beginning, now, released)).as("%s %s", level, beginning)
                                .isEqualTo(meant);
                    }
                }
            }
        }
    }

    @Test
    void selectsByGlobTypeAndKeyword() {
        var web = new Printer.Entry("web-1", "primitive", "");

        assertThat(new Selection(List.of("web*"), Configuration.EMPTY).takes(web)).isTrue();
        assertThat(new Selection(List.of("w?b-1"), Configuration.EMPTY).takes(web)).isTrue();
        assertThat(new Selection(List.of("type:primitive"), Configuration.EMPTY).takes(web)).isTrue();
        assertThat(new Selection(List.of("group"), Configuration.EMPTY).takes(web)).isFalse();
        assertThat(new Selection(List.of("web"), Configuration.EMPTY).takes(web)).isFalse();
    }

    @Test
    void findsTheLinesThatDiffer() {
        assertThat(TextDiff.lines("a\nb\nc\n", "a\nx\nc\nd\n")).containsExactly("-b", "+x", "+d");
        assertThat(TextDiff.lines("a\n", "a\n")).isEmpty();
    }
}
