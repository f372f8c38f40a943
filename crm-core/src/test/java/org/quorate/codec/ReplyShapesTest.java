package org.quorate.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.agent.AgentMetadata;
import org.quorate.codec.ChangeReplies.Requested;
import org.quorate.codec.ClusterReplies.Departed;
import org.quorate.codec.ClusterReplies.JoinLine;
import org.quorate.codec.ClusterReplies.LinksChanged;
import org.quorate.codec.ClusterReplies.RemoteOutput;
import org.quorate.codec.ClusterReplies.WitnessShown;
import org.quorate.codec.HistoryReplies.PastIncidents;
import org.quorate.codec.QueryReplies.Judged;
import org.quorate.codec.RehearsalReplies.DrillPlan;
import org.quorate.status.ClusterStatus;

/** Holds the records of the replies to the JSON that docs/reference/api.md promises. */
class ReplyShapesTest {

    private static final String STATUS = """
            {"revision": 812, "index": 4711, "at": "2026-11-21T00:39:24.123Z", "cluster": "demo",
             "node": "n1", "version": "0.3.0", "logFile": "/log", "dc": "n3", "configurationVersion": 17,
             "quorum": {"quorate": true, "lastKnown": "2026-11-21T00:39:00Z", "leaseRemaining": "212ms",
               "voters": [{"node": "n1", "self": true}, {"node": "n2", "heardAgo": "40ms", "hears": []}],
               "pair": true, "settling": true, "awaited": [{"node": "n4", "kind": "arbiter", "number": 2,
                 "log": "10.0.0.4:7480", "heartbeats": ["10.0.0.4:7481"]}]},
             "settled": false,
             "transition": {"id": 12, "basedOn": 4700, "total": 5, "done": 2, "failed": 0, "toCome": 1},
             "pending": [
               {"action": "12.3", "does": "start", "resource": "ip", "node": "n2", "running": false,
                "why": ""},
               {"action": "12.4", "does": "fence", "target": "n3", "node": "n1", "running": true,
                "why": "lost"}],
             "maintenance": true, "unsafe": ["u"], "notes": ["n"], "disproved": ["d"], "endangered": ["e"],
             "caveats": ["restarted", "log-unwritable"],
             "lapses": [{"kind": "no-dc", "node": "n1", "text": "t", "since": "2026-11-21T00:39:00Z"}],
             "links": [{"node": "n2", "link": 0, "from": "10.0.0.1:7481", "to": "10.0.0.2:7481",
               "heartbeats": "passes", "log": "unknown"}],
             "nodes": [
               {"node": "n1", "kind": "node", "presence": "member", "since": "2026-11-21T00:30:00Z",
                "incarnation": 4, "version": "0.3.0", "isolation": "guardian", "standby": false,
                "maintenance": true, "attributes": {"a": ""}, "transient": {"isUp": "1"}, "self": true},
               {"node": "n2", "kind": "arbiter", "presence": "never", "standby": true, "maintenance": false,
                "lastKnown": true, "silent": true}],
             "resources": [
               {"clone": "disks", "member": "disk", "promotable": false},
               {"group": "web", "members": ["ip"], "in": "webs"},
               {"primitive": "old", "orphan": true},
               {"primitive": "ip", "agent": "ocf:quorate:IPaddr", "in": "web", "targetRole": "Started",
                "managed": false, "maintenance": false,
                "running": [{"node": "n1", "role": "Promoted", "since": "2026-11-21T00:30:02Z"},
                  {"node": "n2", "role": "Started", "failing": true, "lastKnown": true},
                  {"node": "n3", "role": "Stopped", "stopFailed": true}],
                "failed": [{"node": "n2", "operation": "start_0", "exit": 0, "status": "timed-out", "why": "",
                    "at": "2026-11-21T00:31:00Z", "count": 3, "blocks": true},
                  {"node": "n3", "operation": "stop_0", "count": 0, "blocks": false}],
                "warnings": [{"node": "n1", "why": "w"}], "pending": "starting on n2", "unknownOn": ["n3"],
                "blocked": ["b"], "consent": [{"to": "t", "node": "n2", "attribute": "a", "value": "v"}],
                "requests": [{"move": "n2", "until": "2026-11-21T00:45:00Z"}, {"stay": "n1"}, {"lock": "n1"},
                  {"restart": true}]}],
             "fencing": [{"target": "n1", "how": "h", "ending": "succeeded", "at": "2026-11-21T00:30:00Z"}]}
            """;

    static Stream<Arguments> ofTheState() {
        return Stream.of(Arguments.of(ClusterStatus.class, STATUS), Arguments.of(Judged.class, """
                {"user": "root", "right": "admin", "level": "degraded", "problems": [], "oneMoreLoss": "o",
                 "exposed": ["e"], "lastFailover": {"incident": 7, "at": "2026-11-21T00:30:00Z", "cause": "c",
                   "outage": "2000ms", "partial": false}}"""), Arguments.of(AgentMetadata.class, """
                {"name": "stonith:fence_x", "version": "1", "short": "s", "long": "",
                 "parameters": [{"name": "p", "type": "string", "default": "", "unique": "", "required": true,
                   "reloadable": false, "private": true, "deprecated": false, "sameAs": "q", "short": "",
                   "long": "l"}],
                 "actions": [{"name": "on", "timeout": "20s", "interval": "0s", "depth": 0, "role": "",
                   "automatic": true, "on-target": true}]}"""), Arguments.of(PastIncidents.class, """
                {"incidents": [{"number": 3, "outage": "1000ms",
                  "cause": {"index": 3, "at": "2026-11-21T00:30:00Z", "kind": "node-lost", "text": "t"},
                  "outages": [{"resource": "ip", "from": "2026-11-21T00:30:00Z", "length": "1s",
                    "end": "not-yet"}], "timeline": [], "omitted": 0, "advice": []}]}"""));
    }

    static Stream<Arguments> ofChanges() {
        return Stream.of(Arguments.of(ChangeReplies.Refused.class, """
                {"problems": [{"path": "", "message": "m"}]}"""), Arguments.of(Requested.class, """
                {"index": 9, "resource": "ip", "ended": "moved", "says": [], "took": "2s", "to": "n2"}"""),
                Arguments.of(DrillPlan.class, """
                        {"index": 9, "node": "n1", "does": "d", "fenced": false, "services": [
                          {"service": "ip", "nodes": ["n2"], "after": "1000ms", "sooner": "0ms",
                           "later": "5ms", "fencingUnknown": true, "outage": "0ms", "lateOutage": "9000ms"},
                          {"service": "db", "nodes": [], "why": "w", "outage": "0ms"}]}"""),
                Arguments.of(WitnessShown.class, """
                        {"resource": "witness", "place": "/dev/sdb", "quorate": true, "nodes": [
                          {"node": "n1", "online": true, "submitted": false, "trouble": "t",
                           "fencedAfter": "9000ms", "outlasts": "5000ms"}]}"""),
                Arguments.of(RemoteOutput.class, """
                        {"exit": 0, "out": "", "error": ""}"""), Arguments.of(RemoteOutput.class, "{}"),
                Arguments.of(JoinLine.class, """
                        {"host": "h", "token": "t", "until": "2026-11-21T00:30:00Z", "arbiter": true}"""),
                Arguments.of(LinksChanged.class, """
                        {"links": 2, "needsRestart": false}"""));
    }

    private static JsonAt json(String text) {
        return JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"ofTheState", "ofChanges"})
    void aReplyIsWrittenAsItWasRead(Class<?> type, String text) {
        assertThat(Json.mapped(json(text).as(type))).isEqualTo(json(text).value());
    }

    @Test
    void fieldsThatOnlyAnotherReleaseKnowsAreIgnored() {
        var other = STATUS.replace("\"node\":", "\"graces\": {\"a\": [1]}, \"node\":");

        assertThat(json(other).as(ClusterStatus.class)).isEqualTo(json(STATUS).as(ClusterStatus.class));
    }

    @Test
    void aStatusOfTheLastReleaseHasNoCaveats() {
        var last = STATUS.replaceAll("\"(caveats|disproved|endangered)\": \\[.*?],", "");

        var remarks = json(last).as(ClusterStatus.class).remarks();

        assertThat(List.of(remarks.caveats(), remarks.disproved(), remarks.endangered()))
                .allMatch(List::isEmpty);
    }

    @Test
    void aMissingOutcomeIsNamed() {
        assertThatThrownBy(() -> json("{\"says\": []}").as(Departed.class)).isInstanceOf(CodecException.class)
                .hasMessageStartingWith("ended: ");
    }
}
