package org.quorate.policy.cluster;

import java.time.Instant;
import org.quorate.cib.Element;
import org.quorate.model.text.Numbers;

/**
 * One recorded operation ({@code lrm_rsc_op}).
 *
 * @param exit the agent's exit code as recorded
 * @param status of the execution: -1 pending, 0 done, 1 cancelled, 2 timeout, 3 not supported, 4 error, ...
 */
public record HistoryEntry(Node node, String task, long intervalMs, int exit, int status,
        HistoryDetail detail) {

    /** The fields that only some rules read. */
    public record HistoryDetail(Element xml) {

        /** When it ended or last changed; the epoch if that is not recorded. */
        public Instant at() {
            var text = xml.attribute("last-rc-change", "");
            return Numbers.isWhole(text, 12) ? Instant.ofEpochSecond(Long.parseLong(text)) : Instant.EPOCH;
        }
    }

    /**
     * The exit code that the transition expected; -1 if it is not recorded. It is the third number of the
     * transition key. Each entry has a different key, so the key is parsed on demand. Most entries are probes
     * that found nothing, and these never need it.
     */
    public int expectedExit() {
        var key = detail.xml().attribute("transition-key", "");
        var begin = key.indexOf(':', key.indexOf(':') + 1) + 1;
        var end = key.indexOf(':', begin);
        if (begin < 2 || end < 0) {
            return -1;
        }
        var number = key.substring(begin, end);
        return Numbers.isWhole(number, 4) ? Integer.parseInt(number) : -1;
    }

    public boolean isPending() {
        return status == -1;
    }
}
