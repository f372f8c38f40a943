package org.quorate.agent.diagnosis;

import java.util.Optional;
import org.quorate.agent.AgentCall;

/** Explains a failed operation of {@code ocf:heartbeat:Filesystem} from the output of the agent and mount. */
public final class FilesystemFailures {

    private FilesystemFailures() {}

    /** What is wrong, on which node, and what to type. Empty if the output matches no known pattern. */
    public static Optional<String> of(String output, AgentCall call) {
        var node = call.meta().getOrDefault("on_node", "this node");
        var device = call.parameters().getOrDefault("device", "?");
        var folder = call.parameters().getOrDefault("directory", "?");
        var again = "'crm resource cleanup " + call.resource() + " " + node + "'";
        if (output.contains("Wrong medium type")) {
            return Optional.of(device + " is not promoted on " + node
                    + ", and can be mounted only where it is."
                    + " 'crm configure show' must have a colocation of " + call.resource()
                    + ", or of its group, with the role Promoted of the DRBD clone, and an order that"
                    + " promotes before it starts; then type " + again);
        }
        if (output.contains("wrong fs type")) {
            return Optional.of("there is no valid file system "
                    + call.parameters().getOrDefault("fstype", "of the configured type") + " on " + device
                    + ". Type on " + node + ": 'blkid " + device + "; fsck -n " + device
                    + "' to see what is there; then type " + again);
        }
        if (output.contains("Couldn't unmount")) {
            return Optional.of(folder + " is still in use on " + node + ". Type there: 'fuser -vm " + folder
                    + "' to find the user; stop it, then type " + again);
        }
        return Optional.empty();
    }
}
