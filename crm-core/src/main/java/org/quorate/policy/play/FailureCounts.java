package org.quorate.policy.play;

import org.quorate.model.Score;
import org.quorate.policy.cluster.Options;

/** Updates the fail count and the time of the last failure in a node's transient attributes. */
record FailureCounts(NodeTrace node, Options options) {

    /**
     * Counts one failure. A failed stop counts as INFINITY, and so does a failed start with
     * start-failure-is-fatal.
     */
    void count(String resource, InjectedResult result) {
        var operation = resource + "#" + result.task() + "_" + result.intervalMs();
        var name = "fail-count-" + operation;
        var isFatal = result.task().equals("stop")
                || (result.task().equals("start") && options.isOn("start-failure-is-fatal"));
        var before = node.attribute(name).flatMap(Score::parse).map(Score::value).orElse(0);
        node.attribute(name, isFatal ? Score.INFINITY.toString() : new Score(before + 1).toString());
        node.attribute("last-failure-" + operation, Long.toString(node.now().getEpochSecond()));
    }
}
