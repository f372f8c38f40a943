package org.quorate.agent.diagnosis;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agent.diagnosis.DrbdStatus.Disk;
import org.quorate.agent.diagnosis.DrbdStatus.Link;

/**
 * Describes the problems of a running DRBD resource and the commands that fix them. They are never run
 * automatically, because most of them discard data.
 */
public final class DrbdWarnings {

    private static final Pattern DIFFERS = Pattern
            .compile("incompatible [\\w -]+|Unexpected data packet AuthChallenge"
                    + "|expected AuthChallenge packet|Authentication of peer failed");
    private static final Pattern FILE = Pattern.compile("(?m)^# defined at (\\S+):\\d+");

    private final DrbdStatus status;
    private final DrbdFacts facts;

    private DrbdWarnings(DrbdStatus status, DrbdFacts facts) {
        this.status = status;
        this.facts = facts;
    }

    /** The worst problem, in one line. Empty if all is well or the resource has no peer. */
    public static String of(DrbdStatus status, DrbdFacts facts) {
        return status.isSound() ? "" : new DrbdWarnings(status, facts).text();
    }

    private String text() {
        var since = facts.sinceHandshake(status.disks());
        boolean isApart = status.links().stream().noneMatch(Link::isUp);
        if (isApart && since.contains("Split-Brain detected but unresolved")) {
            return splitBrain();
        }
        var differs = DIFFERS.matcher(since);
        if (isApart && differs.find()) {
            return differs(differs);
        }
        if (status.bad().isPresent()) {
            return disk(status.bad().get());
        }
        if (other().isEmpty()) {
            return "";
        }
        return status.mayBeTransient() ? unanswered() : disconnected();
    }

    /** The missing peer. DRBD 9 names it; 8.4 has only one. */
    private String other() {
        return status.links().stream().filter(link -> !link.isUp() && !link.peer().equals("peer"))
                .map(Link::peer).findFirst()
                .orElse(facts.others().isEmpty() ? "" : facts.others().getFirst());
    }

    private boolean isNine() {
        return status.links().stream().anyMatch(link -> !link.peer().equals("peer"));
    }

    /** The promoted node is serving, so the other should discard its changes. Both give the same advice. */
    private String splitBrain() {
        var loses = status.isPrimary() ? other() : facts.node();
        var keeps = status.isPrimary() ? facts.node() : other();
        return "SPLIT BRAIN: " + keeps + " and " + loses + " have each written to DRBD " + facts.name()
                + " without the other, and replication has stopped. To discard what only " + loses
                + " has written, type on " + loses + ": 'drbdadm disconnect " + facts.name()
                + "' (it may say that it is unknown), 'drbdadm connect --discard-my-data " + facts.name()
                + "'; then on " + keeps + ": '" + connect(loses) + "'";
    }

    /** DRBD 8.4 refuses "connect" while it waits for a connection. "adjust" works in either state. */
    private String connect(String to) {
        return isNine() ? "drbdadm connect " + facts.name() + ":" + to : "drbdadm adjust " + facts.name();
    }

    private String differs(Matcher how) {
        return "DRBD " + facts.name() + " is defined differently on " + facts.node() + " and " + other()
                + " ("
                + how.group().strip() + "), and nothing is replicated. To see the difference, " + compare();
    }

    private String compare() {
        var file = FILE.matcher(facts.definition());
        var path = file.find() ? file.group(1) : "/etc/drbd.d/" + facts.name() + ".res";
        return "type on " + facts.node() + ": 'ssh " + other() + " cat " + path + " | diff " + path
                + " -'; make both files the same, then type on both: 'drbdadm adjust " + facts.name() + "'";
    }

    private String disk(Disk bad) {
        var what = "the disk of " + facts.node() + " under DRBD " + facts.name() + " is " + bad.state();
        return bad.isGone()
                ? what + ": " + facts.node()
                        + " has no copy of its own. 'dmesg' there says what is wrong with"
                        + " the disk; when it works again type on " + facts.node() + ": 'drbdadm attach "
                        + facts.name() + "' (a new disk needs 'drbdadm create-md " + facts.name()
                        + "' before)"
                : what + " and not UpToDate, and no machine that has the data is connected: "
                        + facts.withoutTheOthers();
    }

    private String unanswered() {
        return facts.node() + " gets no answer from " + other() + " for DRBD " + facts.name()
                + ", and nothing is replicated. If " + other() + " is up, " + compare();
    }

    private String disconnected() {
        return "DRBD " + facts.name() + " on " + facts.node() + " is disconnected from " + other()
                + ", and nothing is replicated. Type on " + facts.node() + ": '" + connect(other())
                + "'; if it does not stay connected, 'dmesg | grep drbd' says why";
    }
}
