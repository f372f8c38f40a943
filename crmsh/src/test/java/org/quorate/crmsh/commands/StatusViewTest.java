package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.Screen;
import org.quorate.display.StatusView;
import org.quorate.status.ClusterStatus;
import org.quorate.status.Outlook;

/** Compares rendered status pages with their expected text. */
class StatusViewTest {

    private static final String STATUS = """
            {"v":1,"revision":1,"at":"2026-01-01T00:10:00Z","cluster":"demo","node":"n1",\
            "dc":"n3","settled":false,
             "transition":{"id":3,"basedOn":1,"total":4,"done":1},"quorum":{"quorate":true},
             "unsafe":["fencing-enabled=false: a node that does not answer is considered dead \
             without proof at all"],
             "pending":[{"action":"3.1","does":"start","resource":"ip","node":"n1","running":true,
                         "why":"its node n2 was lost and nobody else may run it"}],
             "nodes":[{"node":"n1","presence":"member","since":"2026-01-01T00:00:00Z",\
             "attributes":{"site":"a"}},
                      {"node":"n2","presence":"lost","since":"2026-01-01T00:09:30Z"},
                      {"node":"n3","presence":"member","kind":"arbiter","since":"2025-12-30T00:00:00Z"},
                      {"node":"n4","presence":"member","standby":true,"since":"2025-12-31T20:00:00Z"}],
             "resources":[{"group":"web","members":["ip","httpd"]},
              {"primitive":"ip","in":"web","agent":"ocf:quorate:IPaddr","pending":"starting on n1"},
              {"primitive":"httpd","in":"web","agent":"ocf:quorate:anything",\
              "running":[{"node":"n4","role":"Started",
               "failing":true}],"failed":[{"node":"n4","operation":"monitor_10000","exit":7,"status":"done",
               "why":"gone","at":"2026-01-01T00:08:00Z","count":3}]},
              {"primitive":"off","agent":"ocf:quorate:Dummy","targetRole":"Stopped","managed":false},
              {"clone":"dbs","member":"db","promotable":true},
              {"primitive":"db","in":"dbs","agent":"ocf:pacemaker:Stateful",\
              "running":[{"node":"n1","role":"Promoted"},{"node":"n3","role":"Unpromoted"},
                         {"node":"n4","role":"Unpromoted"}],
               "blocked":["a possible owner could still run it: n2 (lost 30 s ago); type crm node \
               confirm-dead n2"]}],
             "fencing":[{"target":"n2","how":"f2","ending":"failed","at":"2026-01-01T00:09:50Z"}]}""";

    private static String page(Screen.Traits traits) {
        return page(traits, STATUS);
    }

    private static String page(Screen.Traits traits, String status) {
        return new StatusView(traits.viewport())
                .render(JsonAt.root(Json.read(status.getBytes(StandardCharsets.UTF_8)))
                        .as(ClusterStatus.class));
    }

    @ParameterizedTest
    @CsvSource({"true, at least 35 s", "false, 35 s"})
    void anOutageThatHasNotEndedIsALowerBound(boolean isPartial, String time) {
        var last = new Outlook.LastFailover(7, Instant.EPOCH, "n2 was lost", Duration.ofSeconds(35),
                isPartial);
        var sent = Json.mapped(new Outlook("", List.of(), Optional.of(last)));

        var page = new StatusView(new Screen.Traits(200, true, true, false, false).viewport()).render(
                JsonAt.root(Json.read(STATUS.getBytes(StandardCharsets.UTF_8))).as(ClusterStatus.class),
                Set.of(),
                JsonAt.root(sent).as(Outlook.class));

        assertThat(page).contains("n2 was lost; " + time + " without service");
    }

    @Test
    void showsTheMembersOfAGroupInTheirOrder() {
        var page = page(new Screen.Traits(80, true, true, false, false), """
                {"v":1,"revision":1,"at":"2026-01-01T00:10:00Z","cluster":"demo","node":"n1","settled":true,
                 "quorum":{"quorate":true},"nodes":[],"resources":[
                  {"primitive":"web","in":"g"},{"primitive":"alone"},{"primitive":"ip","in":"g"},
                  {"group":"g","members":["ip","web"]}]}""");

        assertThat(page.replaceAll("(?s).*(?=  g  group)", "")).containsSubsequence("g  group", "- ip",
                "- web",
                "- alone");
    }

    @Test
    void withoutQuorumOnlyThisNodeIsKnown() {
        var page = page(new Screen.Traits(80, true, true, false, false),
                """
                {"v":1,"revision":1,"at":"2026-01-01T00:10:00Z","cluster":"demo","node":"n1","settled":false,
                 "quorum":{"quorate":false,"lastKnown":"2026-01-01T00:05:00Z"},
                 "nodes":[{"node":"n1","presence":"member","since":"2026-01-01T00:00:00Z"},
                          {"node":"n2","presence":"member","lastKnown":true,"silent":true},
                          {"node":"n3","presence":"member","standby":true,"lastKnown":true}],
                 "resources":[
                  {"primitive":"ip","agent":"ocf:quorate:IPaddr",
                   "running":[{"node":"n2","role":"Started","lastKnown":true}]},
                  {"primitive":"own","agent":"ocf:quorate:Dummy",
                   "running":[{"node":"n1","role":"Started"}]}]}""");

        assertThat(page).isEqualTo("""
                demo  NO QUORUM, 2 of 3 nodes heard  (seen by n1)
                ! Nothing can be decided or changed. Other nodes are shown as last known, 5 min
                  ago.

                  * n1  online        for 10 min
                  - n2  not heard     last known as online
                  * n3  heard         last known as standby

                  - ip   on n2 (last known)  ocf:quorate:IPaddr
                  * own  on n1  ocf:quorate:Dummy""");
    }

    @Test
    void showsProblemsAndReasonsInEightyColumns() {
        var page = page(new Screen.Traits(200, true, true, false, false));

        assertThat(page).isEqualTo("""
                demo  quorate, 3 of 4 nodes, DC n3, working (1 of 4 actions done)  (seen by n1)
                ! UNSAFE: fencing-enabled=false: a node that does not answer is considered dead
                          without proof at all
                CRITICAL: ip is stopped; httpd has failed; node n4 is in standby; and 1 more.

                  * n1  online        for 10 min, site=a
                  - n2  lost          for 30 s
                  * n3  online        arbiter, for 2 days
                  * n4  standby       for 4 h

                  web  group
                    - ip     stopped (starting on n1)  ocf:quorate:IPaddr
                    * httpd  on n4 (FAILED)  ocf:quorate:anything
                  - off    stopped, as wanted (unmanaged)  ocf:quorate:Dummy
                  dbs  promotable clone
                    * db     Promoted on n1; Unpromoted on n3, n4  ocf:pacemaker:Stateful
                      ! a possible owner could still run it: n2 (lost 30 s ago); type crm node
                        confirm-dead n2

                Failures  (clear them: crm resource cleanup)
                  x httpd: monitor every 10s on n4: exit 7, gone (3 times), 2 min ago

                Under way
                  > start ip on n1 now: its node n2 was lost and nobody else may run it

                  Fencing of n2 failed (f2, 10 s ago)""");
        assertThat(page.lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void showsADegradedResourceAsAWarningWithCopyableCommands() {
        var page = page(new Screen.Traits(80, true, true, false, false), """
                {"v":1,"revision":1,"at":"2026-01-01T00:10:00Z","cluster":"demo","node":"n1","settled":true,
                 "quorum":{"quorate":true},"nodes":[],"resources":[{"primitive":"disk",
                  "running":[{"node":"n1","role":"Promoted"}],
                  "warnings":[{"node":"n1","why":"SPLIT BRAIN. To lose what n2 has, type on it: 'drbdadm \
                connect --discard-my-data mysql'; then here: 'drbdadm adjust mysql'"},
                              {"node":"n3","why":"no mirror"},{"node":"n4","why":"no mirror"}],
                  "failed":[{"node":"n1","operation":"monitor_10000","exit":191,"count":0,
                             "status":"done","at":"2026-01-01T00:09:00Z"}]}]}""");

        assertThat(page).endsWith("""
                Warnings
                  ! disk on n1: SPLIT BRAIN. To lose what n2 has, type on it:
                    'drbdadm connect --discard-my-data mysql'; then here: 'drbdadm adjust mysql'
                  ! disk on n3, n4: no mirror""")
                .doesNotContain("Failures");
    }

    @Test
    void usesColoursAndSymbolsIfSupported() {
        var page = page(new Screen.Traits(80, true, true, true, true));

        assertThat(page).contains("\u001b[31;1m", "\u25cf", "\u2717");
        assertThat(page.replaceAll("\u001b\\[[0-9;]*m", "").lines()).allMatch(line -> line.length() <= 80);
    }
}
