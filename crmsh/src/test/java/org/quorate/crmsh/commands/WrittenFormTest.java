package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.Layouts;

/** The configuration keeps the form in which it was written, and Pacemaker's tools accept what is saved. */
class WrittenFormTest {

    private static final String TEXT = """
        # rack 4
        node 1: n1 \\
        \tutilization ram=8 cpu=2 \\
        \tattributes site=b room=a \\
        \tattributes standby=off
        primitive db ocf:pacemaker:Stateful \\
        \tparams 0: $shared:state=s envfile=e \\
        \top monitor timeout=5s interval=7s \\
        \top_meta record-pending=true \\
        \top_params z=1 a=2
        primitive power stonith:fence_ipmilan \\
        \tparams lanplus ip=192.0.2.9 \\
        \tmeta
        # ---- ask <Zoë> first --> & then -
        # second line
        primitive web nginx \\
        \top monitor interval=10s \\
        \tmeta target-role=Started priority=2 \\
        \tparams port=80 @shared:options configfile=c
        bundle box \\
        \tpodman replicas=1 \\
        \t\timage=box \\
        \tstorage \\
        \t\tstorage-mapping target-dir=t source-dir=s \\
        \tnetwork ip-range-start=192.0.2.1 host-netmask=24
        clone dbs db \\
        \tmeta promotable=true notify=true
        order after dbs:promote web:start symmetrical=true
        # near the data
        colocation near +inf: web:Started dbs:Master
        location night web \\
        \trule 5: date spec hours=01-05 weekdays=6 or date gt "2031-02-03 04:05:06 +01:00" \\
        \trule -inf: site ne param{port}
        # one level
        fencing_topology power
        property Site: \\
        \tcluster-name=east
        # options
        property cib-bootstrap-options: \\
        \tsymmetric-cluster=true \\
        \tbatch-limit=3
        # rights
        role watcher \\
        \tdescription=reads \\
        \tread cib
        acl_target kim \\
        \twatcher
        # mail
        alert mail "/bin/true" \\
        \tattributes z=1 a=2 \\
        \tto root
        """;

    @TempDir
    private Path folder;

    private LoadedCib shell;

    @BeforeEach
    void load() throws IOException {
        shell = new LoadedCib(folder, "");
        shell.load(TEXT);
    }

    @Test
    void showsWhatWasLoaded() {
        assertThat(shell.crm("configure show")).isEqualTo(TEXT);
    }

    @Test
    void savedXmlLoadsToTheSameText() throws IOException {
        var xml = shell.crm("configure show xml");
        var other = new LoadedCib(folder, "");

        other.load(xml);

        assertThat(other.crm("configure show")).isEqualTo(TEXT);
    }

    @Test
    void reloadingThePrintedConfigurationChangesNothing() throws IOException {
        var before = Files.readString(shell.file);

        shell.crm(shell.loading(TEXT).replace(" update ", " replace "));

        assertThat(Files.readString(shell.file)).isEqualTo(before);
    }

    @Test
    void aChangeOfOrderOrCommentsIsSaved() throws IOException {
        var changed = TEXT.replace("site=b room=a", "room=a site=b").replace("# options\n", "")
                .replace("second line", "other line").replace("z=1 a=2", "a=2 z=1");

        shell.crm(shell.loading(changed).replace(" update ", " replace "));

        assertThat(shell.crm("configure show")).isEqualTo(changed);
    }

    @Test
    void newValuesComeLast() {
        shell.crm("configure property maintenance-mode=false");
        shell.crm("resource meta web set is-managed true");

        assertThat(shell.crm("configure show"))
                .isEqualTo(TEXT.replace("priority=2", "priority=2 is-managed=true")
                        .replace("batch-limit=3", "batch-limit=3 \\\n\tmaintenance-mode=false"));
    }

    @Test
    void keepsAndHidesIdsThatNothingRefersTo() throws IOException {
        var other = new LoadedCib(folder, """
            <resources><!-- by hand --><primitive id="p" class="lsb" type="p"><meta_attributes id="m">
            <nvpair id="v" name="priority" value="1"/></meta_attributes></primitive></resources>""");
        var print = other.crm("configure show");

        other.crm(other.loading(print.replace("=1", "=2")).replace(" update ", " replace "));

        assertThat(print).isEqualTo("# by hand\nprimitive p lsb:p \\\n\tmeta priority=1\n");
        assertThat(Files.readString(other.file)).contains("id=\"m\"",
                "id=\"v\" name=\"priority\" value=\"2\"");
    }

    @Test
    void aReferenceMayNameAnObjectOrAParameter() {
        var configuration = CrmLanguage.parse("""
            primitive a Dummy params fake=1 meta priority=3
            primitive b Dummy params @fake meta $id-ref=a""", AgentKnowledge.NONE).configuration();

        var whole = configuration.primitive(new ResourceId("b")).orElseThrow();

        assertThat(whole.params().getFirst().values()).isEqualTo(Map.of("fake", "1"));
        assertThat(whole.meta().getFirst().values()).isEqualTo(Map.of("priority", "3"));
    }

    @Test
    void aTypedReferenceToAGeneratedIdIsAccepted() {
        shell.crm("configure primitive copy lsb:copy meta $id-ref=web");

        assertThat(shell.crm("configure show copy")).contains("meta $id-ref=web-meta_attributes");
    }

    @Test
    void warnsOfAWordWithoutValueAndRefusesAMistypedKeyword() throws IOException {
        assertThat(shell.errors()).contains("'lanplus' has no value");
        assertThat(shell.run(ShellOptions.NONE, shell.loading("primitive p Dummy params a=1 mtea b=2")))
                .isFalse();
        assertThat(shell.errors()).contains("did you mean 'meta'?");
    }

    @Test
    void warnsOfWhatPacemakerWouldRefuse() throws IOException {
        shell.load("user u role:watcher\nprimitive q own:thing params @nowhere");

        assertThat(shell.errors()).contains("user u: acl_target", "'own' is not an agent class",
                "reference nowhere");
    }

    @Test
    void anOlderVersionFindsNoLayoutInsideAnEditOrAReply() {
        var parsed = CrmLanguage.parse(TEXT, AgentKnowledge.NONE);
        var reply = JsonAt.root(ConfigurationJson.reply(parsed.configuration()));

        assertThat(ConfigurationJson.ofReply(reply)).isEqualTo(parsed.configuration());
        assertThat(reply.field("configuration").value())
                .isEqualTo(ConfigurationJson.json(Layouts.REMOVED.in(parsed.configuration())));
        for (var edit : parsed.edits()) {
            var json = ConfigurationJson.json(edit);
            var known = new LinkedHashMap<>(json.fields());
            known.remove("layouts");
            assertThat(ConfigurationJson.edit(JsonAt.root(json))).isEqualTo(edit);
            assertThat(known).isEqualTo(ConfigurationJson.json(Layouts.REMOVED.in(edit)).fields());
        }
    }

    @Test
    @Tag("clusters")
    void pacemakerAcceptsTheFileAndTheSavedXml() throws IOException, InterruptedException {
        var saved = folder.resolve("saved.xml");
        shell.crm("configure save xml " + saved);

        expectAccepted(shell.file);
        expectAccepted(saved);
        shell.crm("configure delete power");
        shell.crm("configure property stonith-enabled=false");
        expectAccepted(shell.file);
    }

    /** Pacemaker's tools need only the file. ./verify installs them. */
    private void expectAccepted(Path cib) throws IOException, InterruptedException {
        var target = Files.writeString(folder.resolve("target.xml"),
                tool(cib, "/usr/sbin/cibadmin", "--empty"));

        tool(cib, "xmllint", "--noout", "--relaxng", "/usr/share/pacemaker/pacemaker-3.9.rng",
                cib.toString());
        tool(cib, "/usr/sbin/crm_verify", "-VV", "--xml-file", cib.toString());
        tool(target, "/usr/sbin/cibadmin", "--replace", "--xml-file", cib.toString());
        assertThat(tool(target, "/usr/sbin/cibadmin", "--query")).contains("id=\"night\"");
    }

    private String tool(Path cib, String... command) throws IOException, InterruptedException {
        var output = folder.resolve("output");
        var builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("CIB_file", cib.toString());
        var process = builder.start();
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as("%s: %s", command[0], Files.readString(output)).isZero();
        return Files.readString(output);
    }
}
