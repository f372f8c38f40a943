package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.codec.CibXml;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.ShellOnFile;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.corpus.RecordedCases;
import org.quorate.language.TextDiff;

/**
 * Replays conversations that were recorded from crmsh, on a CIB file. Skipped without the recordings.
 *
 * <p>The conversations of one recorded file share a CIB. The recordings have gaps, so {@code
 * conversations.txt} gives commands that lead to the state that a conversation starts from. It lists each
 * conversation that does not apply or differs, with the reason. Any other difference fails the test.
 *
 * <p>A conversation matches if every command succeeds and standard output is the same. Text is compared line
 * by line, without indentation. XML is compared as a tree, with its ids. These are not compared: crmsh's log
 * lines, what a command prints where crmsh only logs, the attributes of {@code <cib>}, empty sets and
 * sections, and the order of elements other than primitives and resource sets.
 */
class ConversationsTest {

    private static final Pattern NOT_OUTPUT = Pattern.compile("(INFO:|WARNING:|\\.SETENV).*|");
    private static final Set<String> ORDERED = Set.of("primitive", "resource_set", "resource_ref");

    @TempDir
    private Path folder;

    @Test
    void everyConversationMatchesOrIsExplained() throws IOException {
        var corpus = RecordedCases.folder("QUORATE_CORPUS", "crmsh", "");
        Assumptions.assumeTrue(corpus.isPresent(), "no recorded conversations: set QUORATE_CORPUS");
        var all = JsonAt.root(Json.read(Files.readAllBytes(corpus.get().resolve("sessions.given.json"))));
        var byFile = all.items().stream()
                .collect(Collectors.groupingBy(one -> one.text(one.has("xml") ? "id" : "file")));
        var surprises = new ArrayList<String>();

        for (var conversations : byFile.values()) {
            var first = conversations.getFirst();
            try (var crm = new ShellOnFile(folder.resolve(first.text("id")), "")) {
                // The cases with a final CIB show no call for agent metadata, and no advised operations.
                if (!first.has("xml")) {
                    crm.installDummies();
                }
                for (var conversation : conversations) {
                    judge(crm, conversation).ifPresent(surprises::add);
                }
            }
        }

        assertThat(byFile).isNotEmpty();
        assertThat(surprises).isEmpty();
    }

    private static List<String> notes(String id, String kind) throws IOException {
        try (var in = Objects
                .requireNonNull(ConversationsTest.class.getResourceAsStream("conversations.txt"))) {
            var prefix = id + " " + kind + " ";
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> line.startsWith(prefix)).map(line -> line.substring(prefix.length()))
                    .toList();
        }
    }

    private static Optional<String> judge(ShellOnFile crm, JsonAt conversation) throws IOException {
        var id = conversation.text("id");
        if (!notes(id, "skip").isEmpty()) {
            return Optional.empty();
        }
        for (var script : notes(id, "after")) {
            if (crm.run(located(crm, script.replace("; ", "\n")),
                    ShellOptions.Flag.FORCE) != ExitStatus.DONE) {
                return Optional.of(id + ": cannot prepare: " + crm.errors());
            }
        }
        var differences = replay(crm, conversation);
        return differences.isEmpty() == notes(id, "differs").isEmpty()
                ? Optional.empty()
                : Optional.of(id + ": " + (differences.isEmpty() ? "matches now" : differences.getFirst()));
    }

    private static String located(ShellOnFile crm, String line) {
        return line.replaceAll("\\w+\\.txt", Matcher.quoteReplacement(crm.file.getParent() + "/") + "$0");
    }

    private static List<String> replay(ShellOnFile crm, JsonAt conversation) throws IOException {
        var differences = new ArrayList<String>();
        var title = located(crm, conversation.text("title"));
        if (title.matches("[a-z-]\\w* .*")) {
            var status = title.startsWith("-F ")
                    ? crm.run(title.substring(3), ShellOptions.Flag.FORCE)
                    : crm.run(title);
            compare(crm, title, status, conversation).ifPresent(differences::add);
        }
        var shell = crm.open();
        var line = new StringBuilder();
        for (var step : conversation.list("steps", one -> one)) {
            var typed = step.text("inp");
            // Commands that begin with an underscore belong to crmsh's own test harness.
            line.append(typed.startsWith("_") ? "" : typed).append('\n');
            if (!typed.endsWith("\\")) {
                crm.screen.out.clear();
                crm.screen.err.clear();
                compare(crm, typed, shell.runAll(line.toString()), step).ifPresent(differences::add);
                line.setLength(0);
            }
        }
        if (shell.leave() != ExitStatus.DONE) {
            differences.add(crm.errors());
        }
        if (conversation.has("xml")) {
            differences.addAll(
                    TextDiff.lines(normal(conversation.text("xml")), normal(Files.readString(crm.file))));
        }
        return differences;
    }

    private static Optional<String> compare(ShellOnFile crm, String typed, ExitStatus status,
            JsonAt recorded) {
        if (status != ExitStatus.DONE) {
            return Optional.of(typed + ": " + crm.errors());
        }
        var lines = recorded.list("out", JsonAt::text);
        var expected = normal(String.join("\n", lines));
        if (expected.isEmpty() && !lines.isEmpty()) {
            return Optional.empty();
        }
        var diff = TextDiff.lines(expected, normal(String.join("\n", crm.screen.out)));
        return diff.isEmpty() ? Optional.empty() : Optional.of(typed + ": " + diff);
    }

    private static String normal(String output) {
        var text = output.lines().map(String::strip).filter(line -> !NOT_OUTPUT.matcher(line).matches())
                .collect(Collectors.joining("\n"));
        return text.startsWith("<")
                ? tree(new Cib(CibXml.readElement(text.getBytes(StandardCharsets.UTF_8))).configuration())
                : text;
    }

    private static String tree(Element element) {
        if (element.children().isEmpty()
                && (element.attributes().isEmpty() || element.name().endsWith("_attributes"))) {
            return "";
        }
        var children = element.children().stream()
                .sorted(Comparator.comparing(child -> ORDERED.contains(child.name()) ? "" : tree(child)))
                .map(ConversationsTest::tree).collect(Collectors.joining());
        return element.name() + new TreeMap<>(element.attributes()) + "\n" + children.indent(1);
    }
}
