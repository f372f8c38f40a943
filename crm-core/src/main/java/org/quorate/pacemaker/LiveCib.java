package org.quorate.pacemaker;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.cib.TicketCib;
import org.quorate.decision.cib.StatusCib;
import org.quorate.membership.NodeName;
import org.quorate.pacemaker.LocalCluster.Quorum;

/** Writes the live cluster as a Pacemaker CIB, with configuration and status. */
public final class LiveCib {

    /** The feature set that is also passed to agents. Some read it from the CIB. */
    private static final String FEATURE_SET = "3.19.0";
    private static final String SCHEMA = "pacemaker-3.9";

    private final LocalCluster cluster;

    private LiveCib(LocalCluster cluster) {
        this.cluster = cluster;
    }

    public static Cib of(LocalCluster cluster) {
        return new Cib(new LiveCib(cluster).root());
    }

    /** The {@code epoch} is the version of the configuration. A patch records it as its base. */
    private Element root() {
        var status = new ArrayList<>(cluster.nodes().stream()
                .filter(node -> cluster.state().nodes().containsKey(node)).map(this::nodeState).toList());
        var tickets = TicketCib.element(cluster.state().configuration());
        if (!tickets.children().isEmpty()) {
            status.add(tickets);
        }
        return lastChange(Element.of("cib", "crm_feature_set", FEATURE_SET, "validate-with", SCHEMA, "epoch",
                Long.toString(cluster.state().cib().version()), "num_updates", "0", "admin_epoch",
                "0", "have-quorum", cluster.quorum() == Quorum.HELD ? "1" : "0", "dc-uuid", dc()))
                .withChildren(List.of(configuration(), Element.of("status").withChildren(status)));
    }

    /**
     * An arbiter is no node of a CIB, and checks take a missing DC for an outage. The first member stands in.
     */
    private String dc() {
        return cluster.nodes().stream().filter(node -> node.value().equals(cluster.dc())).findFirst()
                .or(() -> cluster.nodes().stream()
                        .filter(node -> !cluster.dc().isEmpty() && cluster.isReachable(node))
                        .findFirst())
                .map(this::id).orElse("");
    }

    private Element lastChange(Element root) {
        var history = cluster.state().cib().history();
        if (history.isEmpty()) {
            return root;
        }
        var last = history.getLast();
        return root.with("cib-last-written", Report.time(last.at(), ZoneOffset.UTC))
                .with("update-origin", last.origin().node()).with("update-client", last.origin().client())
                .with("update-user", last.origin().user());
    }

    /** The configuration with all nodes, including those that have no entry in it. */
    private Element configuration() {
        var written = ConfigurationCib.element(cluster.state().configuration());
        return written.withChildren(written.children().stream()
                .map(section -> section.is("nodes") ? withAll(section) : section).toList());
    }

    private Element withAll(Element nodes) {
        var known = new TreeSet<String>();
        nodes.children("node").forEach(node -> known.add(node.attribute("uname", "")));
        var all = new ArrayList<Element>();
        nodes.children().forEach(node -> all.add(NodeName.isValid(node.attribute("uname", ""))
                ? node.with("id", id(new NodeName(node.attribute("uname", ""))))
                : node));
        cluster.nodes().stream().map(NodeName::value).filter(name -> !known.contains(name))
                .forEach(name -> all.add(Element.of("node", "id", id(new NodeName(name)), "uname", name)));
        return nodes.withChildren(all);
    }

    private String id(NodeName node) {
        return Long.toString(cluster.id(node));
    }

    private Element nodeState(NodeName node) {
        // DRBD's handler polls while a node is unclean.
        var absence = cluster.isMember(node) || cluster.unclean().contains(node)
                ? StatusCib.Presence.UNCLEAN
                : StatusCib.Presence.OFFLINE;
        var state = StatusCib.node(id(node), node,
                cluster.isReachable(node) ? StatusCib.Presence.ONLINE : absence);
        return cluster.isMember(node)
                ? StatusCib.with(state, NodeValues.of(cluster, node), histories(node))
                : state;
    }

    private List<Element> histories(NodeName node) {
        var records = new ArrayList<Element>();
        var state = cluster.state();
        state.resources().forEach((id, resource) -> state.definition(id)
                .flatMap(primitive -> ResourceRecords.element(primitive, resource.on(node), node,
                        state.progress()))
                .ifPresent(records::add));
        return records;
    }
}
