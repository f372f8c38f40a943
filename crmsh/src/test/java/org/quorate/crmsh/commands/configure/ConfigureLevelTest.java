package org.quorate.crmsh.commands.configure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.ShellOnFile;
import org.quorate.crmsh.wizard.Wizard;
import org.quorate.crmsh.wizard.Wizards;

/** The commands that edit and simulate a configuration, as typed. */
class ConfigureLevelTest {

    @TempDir
    private Path folder;
    private ShellOnFile crm;

    @BeforeEach
    void open() throws IOException {
        crm = new ShellOnFile(folder, """
                node n1 utilization cpu=4
                node n2
                primitive a Dummy params fake=x op monitor interval=10s op monitor interval=60s
                primitive b Dummy params fake=x meta priority=1
                primitive c.d Dummy params fake="y z"
                group g b
                tag t a c.d
                location l a 100: n1
                order o Mandatory: a g
                property stonith-enabled=false
                """);
        crm.installDummies();
    }

    @AfterEach
    void close() {
        crm.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            set c.d.fake 1; show c.d                       | params fake=1             | y z
            set a.monitor.60.timeout 9s; show a            | interval=60s timeout=9s   | 10s timeout
            set a.monitor.60s.interval 9s; show xml a      | a-monitor-9s              | 60s
            set o.kind Optional; show o                    | Optional: a g             | Mandatory
            set n1.cpu 8; show n1                          | cpu=8                     | cpu=4
            set b.fake 2; diff                             | ~ primitive b Dummy~      | priority
            set b.fake 2; save changed -                   | primitive b               | primitive a
            filter "sed '/ b /s/=x/=q/'"; show b           | fake=q                    | fake=x
            filter "sed s/100/7/" xml l; show              | location l a 7: n1        | 100
            filter true l; show                            | order o                   | location
            erase; show                                    | node n2                   | primitive
            delete n2 cib-bootstrap-options; show          | node n1                   | stonith
            delete g; show                                 | Mandatory: a b            | group
            delete g o; show                               | primitive b               | order
            clone k a; show l                              | l k 100:                  | l a
            show tag:t and related:a                       | primitive a               | c.d
            show [a-b]                                     | primitive b               | group
            show c.d obscure:f*                            | fake="******"             | z
            show xml c.d obscure:f*                        | value="******"            | y z
            show xml b                                     | <group id="g">            | n1
            get_property -t symmetric-cluster              | true                      | false
            default-timeouts b; show b                     | stop interval=0s timeout= | monitor
            primitive p Dummy; show p                      | op start                  | params
            validate-all a                                 | parameters are valid      | bad
            rsctest a                                      | nothing is wrong          | WRONG
            graph                                          | order o Mandatory: a g    | <svg
            graph dot - svg                                | >location l a 100: n1<    | digraph
            schema                                         | pacemaker-3.9             | error
            location x a -inf: n1; ptest actions           | start a on n2             | start a on n1
            ptest utilization vv nograph                   | cpu=4                     | Actions
            assist template a b; show b                    | b @Dummy-template meta    | fake
            assist weak-bond a c.d; diff                   | ( a c.d ) place-dummy-a   | -primitive
            script run virtual-ip id=v ip=10.0.0.1; diff   | +primitive v              | nic
            set b.fake 2; cib new s; cib use; show b       | fake=x                    | fake=2
            set b.fake 2; cib new; cib commit; show b      | fake=2                    | fake=x
            """)
    void eachCommandHasItsEffect(String lines, String shown, String notShown) {
        assertThat(crm.output("configure\n" + lines.replace("; ", "\n"))).contains(shown)
                .doesNotContain(notShown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            configure set a.fak 1                        | did you mean 'fake'?
            configure set a.monitor.timeout 1s           | matches 2 values
            configure set a.monitor.10s.timeout soon     | 'soon'
            configure set o.kind Maybe                   | 'Maybe'
            configure filter false                       | the filter ended with 1
            configure filter true                        | printed nothing
            configure filter "sed s/c.d/a/" c.d          | 'a' exists already
            configure filter "sed 's/ a / q /'" l        | there is no resource 'q'
            configure commit -m                          | the message is missing
            configure delete --force                     | missing
            configure graph dot x.png png                | dot -Tpng
            configure ptest score                        | did you mean 'scores'?
            cibstatus node n3 offline                    | there is no node 'n3'
            cibstatus op start a generic                 | name the node
            cibstatus save                               | cannot be written
            script run virtual-ip id=a ip=10.0.0.1       | 'a' exists already
            script run virtual-ip id=v ip=10.0.0         | not an IP address
            script run nginx id=w                        | ip= is missing
            script run systemd-web id=w ip=::1 unit=a/b  | not the name of a unit
            template apply                               | crm script run
            """)
    void explainsAnErrorAndChangesNothing(String line, String error) throws IOException {
        var before = Files.readString(crm.file);

        assertThat(crm.run(line)).isNotEqualTo(ExitStatus.DONE);

        assertThat(crm.errors()).contains(error);
        assertThat(crm.file).hasContent(before);
    }

    @Test
    void reopensTheEditorWithTheWrongText() {
        crm.environment.put("EDITOR", "sed -i -e 's/ typo / c.d /' -e 's/ a / typo /'");
        crm.screen.answering("y");

        assertThat(crm.output("configure edit l")).contains("Edit again?");

        assertThat(crm.errors()).contains("line 1, column 12", "there is no resource 'typo'");
        assertThat(crm.output("configure show l")).isEqualTo("location l c.d 100: n1");
    }

    @Test
    void editsAnObjectThatSharesValuesWithAnother() {
        crm.output("configure\nprimitive p Dummy params $shared:fake=1\nprimitive q Dummy params @shared");

        crm.output("configure\nfilter 'sed s/fake=1/fake=2/' p\nfilter 'sed s/10s/11s/' q");

        assertThat(crm.output("configure show p q")).contains("$shared:fake=2", "@shared", "11s");
    }

    @Test
    void mergesTwoEditorsWhoseObjectsDiffer() {
        var first = crm.open();
        first.runAll("configure\nalert mine /bin/true\nproperty batch-limit=3\ndelete n2\nset a.fake 1");
        crm.output("configure\nalert theirs /bin/true\nproperty migration-limit=4\nset b.fake 2");

        assertThat(first.leave()).as(crm.errors()).isEqualTo(ExitStatus.DONE);

        assertThat(crm.output("configure show")).contains("alert mine", "alert theirs", "batch-limit=3",
                "migration-limit=4", "fake=1", "fake=2").doesNotContain("node n2");
    }

    @Test
    void keepsTheWorkOfBothEditorsAfterAConflict() {
        var first = crm.open();
        first.runAll("configure\nset a.fake mine");
        crm.output("configure\nset a.fake theirs\nset b.fake other");

        assertThat(first.runAll("commit")).isEqualTo(ExitStatus.REFUSED);
        assertThat(crm.errors()).contains("a: was changed by someone else", "refresh keep");
        assertThat(first.runAll("refresh keep\ncommit")).isEqualTo(ExitStatus.DONE);

        assertThat(crm.output("configure show")).contains("fake=mine", "fake=other");
    }

    @Test
    void keepsStagedChangesOutOfAnotherCib() {
        assertThat(crm.run("cib new s\nconfigure\ndelete l\ncib use live")).isEqualTo(ExitStatus.REFUSED);

        assertThat(crm.output("configure show")).contains("location l");
    }

    @Test
    void simulatesAnEditedStatusAndSavesIt() {
        var saved = folder.resolve("running.xml");
        crm.output("cibstatus\nsimulate\nsave " + saved);
        crm.output("cib import " + saved);

        assertThat(crm.output("cib use running\ncibstatus\norigin\nop monitor a not_running\nrun"))
                .contains("shadow:running").containsPattern("Recover +a ");
        assertThat(crm.output("cibstatus\nload " + saved + "\nnode n1 offline\nrun"))
                .containsPattern("Start +a +on n2");
        assertThat(crm.output("cib use running\ncibstatus\nquorum false\nrun")).containsPattern("Stop +a ");
        assertThat(crm.output("cib use running\nconfigure\nset a.fake 1\nptest"))
                .containsPattern("Restart +a ");
    }

    static List<Wizard> wizards() {
        return Wizards.ALL;
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("wizards")
    void aWizardConfiguresAServiceThatTheClusterWouldStart(Wizard wizard) {
        var values = Map.of("id", "made", "ip", "10.0.0.1");
        crm.output("script run " + wizard.name() + wizard.missing(Map.of()).stream()
                .map(input -> " " + input.name() + "=" + values.getOrDefault(input.name(), "'/a \"b\" {id}'"))
                .collect(Collectors.joining()));

        assertThat(crm.output("configure ptest")).containsPattern("Start +made");
        assertThat(crm.output("configure show")).containsAnyOf("10.0.0.1", "\"/a \\\"b\\\" {id}\"");
    }
}
