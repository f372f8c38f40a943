package org.quorate.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.quorate.agent.Objection;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.Reply;
import org.quorate.codec.ClusterReplies.MachineWarnings;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;
import org.quorate.model.text.Printable;

/** Asks every member for the problems of its machine. */
final class MachinesCall {

    /** One sick node must not keep {@code crm cluster health} from showing the others. */
    private static final long LIMIT_MS = 4000;

    private MachinesCall() {}

    static Reply answer(ClusterControl control) {
        var state = control.state();
        boolean isInTouch = control.inTouch().mayAskOthers();
        boolean canAskOthers = isInTouch && control.view().quorum().isQuorate() && !control.isRestricted();
        var asked = new TreeMap<NodeName, CompletionStage<Optional<List<Objection>>>>();
        state.nodes().forEach((name, status) -> {
            if (status.isMember() && (canAskOthers || name.equals(control.view().node()))) {
                asked.put(name, control.inquire(status.life(), List.of()).toCompletableFuture()
                        .completeOnTimeout(Optional.empty(), LIMIT_MS, TimeUnit.MILLISECONDS));
            }
        });
        var problems = new ArrayList<Problem>();
        control.keys().advice().forEach(advice -> problems.add(new Problem("keys", advice)));
        if (control.isRestricted()) {
            problems.add(new Problem("node " + control.view().node(),
                    "is a restricted arbiter, and cannot check the other machines; ask a data node"));
        } else if (!isInTouch) {
            problems.add(new Problem("node " + control.view().node(),
                    "is out of touch with other nodes, and has not checked their machines or agents"));
        }
        asked.forEach((name, answer) -> answer.toCompletableFuture().join()
                .map(found -> found.stream().map(Objection::why).toList())
                .orElse(List.of("did not answer, and is not checked"))
                .forEach(why -> problems.add(new Problem("node " + name, Printable.line(why)))));
        return Reply.ok(new MachineWarnings(problems));
    }
}
