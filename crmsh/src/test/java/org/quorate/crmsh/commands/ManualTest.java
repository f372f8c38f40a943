package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellOptions;

class ManualTest {

    private static final Set<String> CONTROLS = Set.of("help", "cd", "up", "ls", "quit");

    private final Transcript screen = new Transcript();
    private final Shell shell = new Shell(new Session(screen, ShellOptions.NONE,
            DaemonPlace.find(Optional.empty(), Optional.of(Path.of("/none")), Map.of())));

    static Stream<String> levels() {
        return Stream.concat(Stream.of(""), RootLevel.LEVELS.stream());
    }

    private List<ShellCommand> described(String level) {
        return (level.isEmpty() ? shell.root() : shell.level(level)).commands().stream()
                .filter(command -> command.advice().isEmpty()).toList();
    }

    @ParameterizedTest
    @MethodSource("levels")
    void describesEveryCommandAndNoOther(String level) {
        var commands = new TreeSet<String>();
        described(level).stream().map(ShellCommand::name)
                .forEach(commands::add);
        if (level.isEmpty()) {
            commands.addAll(CONTROLS);
            commands.addAll(RootLevel.LEVELS);
        }

        var sections = new TreeSet<>(new Manual().sections(level).stream().map(Manual.Section::name)
                .toList());

        assertThat(sections).isEqualTo(commands);
        assertThat(new Manual().sections(level)).noneMatch(section -> section.summary().isBlank());
    }

    @ParameterizedTest
    @MethodSource("levels")
    void givesAnExampleOfEveryCommand(String level) {
        var withoutExample = new Manual().sections(level).stream()
                .filter(section -> !(level.isEmpty() && RootLevel.LEVELS.contains(section.name())))
                .filter(section -> section.lines().stream().noneMatch(line -> Manual.isVerbatim(line)
                        && (line + " ").contains(" " + section.name() + " ")));

        assertThat(withoutExample.map(Manual.Section::name)).as(level).isEmpty();
    }

    @Test
    void agreesWithTheUsageOfEveryCommand() {
        assertThat(RootLevel.LEVELS.stream().filter(name -> !name.equals("configure"))
                .flatMap(level -> described(level).stream()
                        .map(command -> (command.name() + " " + command.usage()).strip())
                        .filter(usage -> new Manual().sections(level).stream()
                                .noneMatch(section -> section.usage().equals(usage)))
                        .map(usage -> level + ": " + usage)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("levels")
    void whatListsOrShowsHasJson(String level) {
        assertThat(described(level).stream()
                .filter(command -> command.name().matches("list.*|show|status|info|diff|get.*"))
                .filter(command -> !command.usage().contains("--json")).map(ShellCommand::name)).isEmpty();
    }

    @Test
    void showsACommandOfAnotherLevel() {
        shell.runAll("node\nhelp resource move");

        assertThat(screen.out).singleElement().asString().startsWith("move <rsc> [<node>]")
                .contains("Moves a resource and waits").doesNotContain("`");
    }

    @Test
    void keepsTheItemsOfAListApartAndShowsOnlyALinksText() {
        var section = new Manual.Section("add [<a>]",
                List.of("* one, see", "  [the page](../a.md#b)", "* two [<a>]", "- three"));

        assertThat(section.paragraphs()).containsExactly("* one, see the page", "* two [<a>]", "- three");
    }
}
