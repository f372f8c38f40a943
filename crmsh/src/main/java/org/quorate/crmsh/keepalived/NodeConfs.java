package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;

/** The parsed files of all nodes, each read as keepalived would read it on that node. */
public final class NodeConfs {

    private final List<NodeConf> machines = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();

    private NodeConfs() {}

    /**
     * Reads each file once.
     *
     * @param confs the file of each node
     * @param files resolves their includes
     */
    public static NodeConfs read(SequencedMap<NodeName, SavedText> confs, ConfText.Files files) {
        var read = new NodeConfs();
        confs.forEach((node, conf) -> {
            var text = ConfText.read(conf, node.value(), files);
            var parsed = ConfParser.parse(text.lines());
            read.problems.addAll(text.problems());
            read.warnings.addAll(text.warnings());
            read.problems.addAll(parsed.problems());
            read.machines.add(new NodeConf(node, conf.name(), parsed.statements()));
        });
        return read;
    }

    List<NodeConf> machines() {
        return machines;
    }

    NodeConf of(NodeName node) {
        return machines.stream().filter(machine -> machine.node().equals(node)).findFirst().orElseThrow();
    }

    /** The errors found while reading. */
    List<Problem> problems() {
        return problems;
    }

    List<Problem> warnings() {
        return warnings;
    }
}
