package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.Output;

/** The cluster software on a lab's nodes. Everything that differs between the two products is here. */
public sealed interface Stack permits QuorateStack, PacemakerStack {

    enum Product {

        QUORATE("Quorate", "quorate/data"), PACEMAKER("Pacemaker", "var/lib/pacemaker");

        private final String title;
        private final String data;

        Product(String title, String data) {
            this.data = data;
            this.title = title;
        }

        public String title() {
            return title;
        }

        /** The folder in which the daemons keep the configuration, as a path inside the node. */
        public Path data(LabNode node) {
            return node.disk().resolve(data);
        }

        /** Writes the default settings for the lab's nodes, and starts nothing. */
        public Stack setUp(Lab lab) throws IOException {
            return switch (this) {
                case QUORATE -> new QuorateStack(lab);
                case PACEMAKER -> new PacemakerStack(lab);
            };
        }
    }

    /**
     * Starts a node's daemons without waiting. SIGTERM to the returned process is an orderly shutdown, as by
     * systemd; the process exits when all daemons have.
     */
    LabProcess start(LabNode node) throws IOException;

    /** Sends SIGKILL to the daemon that keeps the node in the cluster: quorated or corosync. */
    void killDaemon(LabNode node) throws IOException;

    /** Does what the product's systemd unit does as soon as its daemon has died. */
    void afterDeath(LabNode node) throws IOException;

    /** Runs the product's {@code crm}, for at most a minute. */
    Output crm(LabNode node, String... words) throws IOException;

    /** The quickest command that prints the whole status. */
    List<String> statusCommand(LabNode node);

    /** The DC as that node sees it. */
    Optional<String> dc(LabNode node) throws IOException;

    /** Whether exactly these nodes are members, and the DC has nothing to do. */
    boolean isSettled(List<LabNode> members) throws IOException;

    /** See {@link AgentTime}. Empty if the product does not record it. */
    default Optional<Duration> agentTime(LabNode node, long from, long until) throws IOException {
        return Optional.empty();
    }

    /** The last lines of a node's log. */
    String logTail(LabNode node, int lines) throws IOException;
}
