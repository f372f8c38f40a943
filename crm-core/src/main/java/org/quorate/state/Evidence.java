package org.quorate.state;

import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/**
 * What the cluster has seen that limits its trust in a new boot id or in a fence device's word.
 *
 * @param formerOwners at most one for each resource and node
 * @param plugs the last finding for each device and node
 * @param survivals at most one for each method and node
 */
public record Evidence(List<FormerOwner> formerOwners, List<Plug> plugs, List<Survival> survivals) {

    public static final Evidence NONE = new Evidence(List.of(), List.of(), List.of());

    public Evidence {
        formerOwners = List.copyOf(formerOwners);
        plugs = List.copyOf(plugs);
        survivals = List.copyOf(survivals);
    }

    /** An owner from an earlier boot. It counts as gone, but a claim still waits for its terms. */
    public record FormerOwner(ResourceId resource, PossibleOwner owner) {}

    /**
     * What a fence device has said of a member's power.
     *
     * @param wiring a digest of the parameters with which it was asked; the finding is void with other ones
     */
    public record Plug(ResourceId device, NodeName node, String wiring, Finding finding) {

        /** For the history. */
        public String words() {
            return "fence device " + device + switch (finding) {
                case ON -> " calls " + node + " on";
                case OFF_WHILE_ALIVE -> " calls " + node + " off although it runs";
                case NO_STATUS -> " cannot tell whether " + node + " is on";
                case DUMMY -> " is only for tests, and cannot fence " + node;
            };
        }
    }

    /** The outcome of asking a fence device about a member. */
    public enum Finding {

        ON,
        /** The device said "off", and the member was heard afterwards. */
        OFF_WHILE_ALIVE,
        /** The agent cannot be asked, so its word counts without. */
        NO_STATUS,
        /** The agent is made for tests, and the cluster is not. */
        DUMMY;

        /** Whether the device's word must not count for that member. */
        public boolean refutes() {
            return this == OFF_WHILE_ALIVE || this == DUMMY;
        }
    }

    /** The node came back without a reboot after that device or level had reported it fenced. */
    public record Survival(ResourceId method, NodeName node) {}

    public Evidence withFormerOwners(List<FormerOwner> changed) {
        return new Evidence(changed, plugs, survivals);
    }

    public Evidence withPlugs(List<Plug> changed) {
        return new Evidence(formerOwners, changed, survivals);
    }

    public Evidence withSurvivals(List<Survival> changed) {
        return new Evidence(formerOwners, plugs, changed);
    }
}
