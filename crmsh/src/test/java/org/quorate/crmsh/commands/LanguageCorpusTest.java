package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.cib.XmlReader;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.corpus.RecordedCases;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Compares the shell with cases recorded from crmsh. Each case is loaded into a CIB file, and shown by a new
 * shell. The cases are not part of this project: QUORATE_CORPUS names their folder, and without it the tests
 * are skipped.
 */
class LanguageCorpusTest {

    /** The cases were recorded on a CIB with these nodes. */
    private static final String NODES = "<nodes><node id='ha-one' uname='ha-one'/>"
            + "<node id='ha-two' uname='ha-two'/><node id='ha-three' uname='ha-three'/></nodes>";
    private static final ShellOptions FORCE = new ShellOptions(Set.of(ShellOptions.Flag.FORCE),
            ShellOptions.LIMIT, "", null,
            null);

    /** No cluster could run these, so they load only with -F. */
    private static final List<String> NEED_FORCE = List.of(
            "p112", // a group without members
            "p612", // two monitors with the same interval
            "p622"); // recurring operations that are not monitors

    @TempDir
    private Path folder;

    private final List<String> wrong = new ArrayList<>();

    private static JsonNode cases(String name) throws IOException {
        var corpus = RecordedCases.folder("QUORATE_CORPUS", "crmsh", "");
        Assumptions.assumeTrue(corpus.isPresent(),
                "no recorded crmsh lines: set QUORATE_CORPUS to their folder");
        var cases = new ObjectMapper().readTree(Files.readString(corpus.get().resolve(name + ".given.json")));
        assertThat(cases.size()).isPositive();
        return cases;
    }

    @Test
    void loadedTextGivesTheSameXmlAndTextAsCrmsh() throws IOException {
        var forced = new ArrayList<String>();
        for (var pair : cases("pairs")) {
            var id = pair.get("id").asString();
            var xml = XmlReader.read(pair.get("xml").asString());
            var context = new StringBuilder(standIns(xml));
            pair.get("context").forEach(line -> context.append(line.asString()).append('\n'));
            var shell = new LoadedCib(folder, NODES);
            var load = shell.loading(context + pair.get("input").asString());
            if (!shell.run(ShellOptions.NONE, load)) {
                forced.add(id);
                shell.run(FORCE, load);
            }
            expectXml(id, shell, xml);
            var print = expectPrint(id, shell, pair.get("show").asString());
            if (pair.get("roundtrip").asBoolean()) {
                var again = new LoadedCib(folder, NODES);
                again.run(FORCE, again.loading(print));
                expectXml(id + " from its print", again, xml);
            }
        }

        assertThat(wrong).as("with force: %s", forced).isEmpty();
        assertThat(forced).isEqualTo(NEED_FORCE);
    }

    @Test
    void loadedXmlGivesTheSameTextAsCrmsh() throws IOException {
        for (var pair : cases("xml2cli")) {
            var xml = pair.get("xml").asString();
            var shell = new LoadedCib(folder, NODES);
            shell.load(standIns(XmlReader.read(xml)) + "xml " + xml);
            expectPrint(pair.get("id").asString(), shell, pair.get("show").asString());
        }

        assertThat(wrong).isEmpty();
    }

    @Test
    void refusesWhatCrmshRefusesEvenWithForce() throws IOException {
        for (var reject : cases("rejects")) {
            var shell = new LoadedCib(folder, NODES);

            assertThat(shell.run(FORCE, shell.loading(reject.get("input").asString()))).as("%s", reject)
                    .isFalse();
            assertThat(shell.errors()).contains("line 1");
        }
    }

    /** The cases do not define the resources that constraints and fencing levels name. */
    private static String standIns(Element object) {
        var lines = new TreeSet<String>();
        for (var element : object.tree().toList()) {
            for (var name : element.is("resource_ref")
                    ? List.of("id")
                    : List.of("rsc", "with-rsc", "first", "then")) {
                element.attribute(name).ifPresent(id -> lines.add("primitive " + id + " Dummy\n"));
            }
            element.attribute("devices").stream().flatMap(devices -> Stream.of(devices.split(",")))
                    .forEach(id -> lines.add("primitive " + id + " stonith:null\n"));
        }
        return String.join("", lines);
    }

    /** Ids and the order of children count. The order of attributes does not. */
    private void expectXml(String id, LoadedCib shell, Element xml) {
        var shown = XmlReader.read(shell.crm("configure show xml"));
        if (shown.tree().noneMatch(xml::equals)) {
            wrong.add(id + " XML: "
                    + shown.tree().filter(one -> one.is(xml.name()) && one.id().equals(xml.id()))
                            .map(ElementText::line).toList());
        }
    }

    private String expectPrint(String id, LoadedCib shell, String print) {
        var shown = shell.crm("configure show");
        if (!("\n" + shown).contains("\n" + print + "\n")) {
            wrong.add(id + " print: " + shown);
        }
        return shown;
    }
}
