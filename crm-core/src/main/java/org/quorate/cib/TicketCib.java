package org.quorate.cib;

import org.quorate.model.Configuration;
import org.quorate.model.edit.Tickets;

/** Writes ticket states for the status section of a CIB. */
public final class TicketCib {

    private TicketCib() {}

    /** The {@code <tickets>} element. It has no children if there are no tickets. */
    public static Element element(Configuration configuration) {
        return Element.of("tickets").withChildren(Tickets.of(configuration).entrySet().stream()
                .map(ticket -> {
                    var state = Element.of("ticket_state", "id", ticket.getKey());
                    for (var value : ticket.getValue().entrySet()) {
                        state = state.with(value.getKey(), value.getValue());
                    }
                    return state;
                }).toList());
    }
}
