package org.quorate.decision.fencing;

import static org.quorate.state.Story.NOON;

import org.quorate.state.Command;
import org.quorate.state.Evidence;
import org.quorate.state.Evidence.Finding;
import org.quorate.state.Story;

/** Records what the checks of a healthy cluster would. */
public final class CalledOn {

    private CalledOn() {}

    /** Every device calls every member on. */
    public static void everyMember(Story story) {
        for (var subject : PlugChecks.subjects(story.state(), NOON)) {
            story.apply(new Command.PlugSeen(new Evidence.Plug(subject.device().id(), subject.node(),
                    DeviceTrust.wiring(subject.device(), subject.node()), Finding.ON), NOON));
        }
    }
}
