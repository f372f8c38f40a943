package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.List;

/**
 * The constraints of one resource. The constraints phase fills the lists, and placement adds implicit ones.
 *
 * @param colocations those in which it is the dependent
 * @param colocatedWithIt those in which it is the primary
 */
public record AttachedConstraints(List<Colocation> colocations, List<Colocation> colocatedWithIt,
        List<Location> locations, List<TicketConstraint> tickets) {

    AttachedConstraints() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
}
