package org.quorate.api.control;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.Objection;
import org.quorate.agent.Vault;
import org.quorate.membership.NodeName;
import org.quorate.node.ShutdownBlockers;
import org.quorate.pair.ForcedQuorum;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Voter;
import org.quorate.state.ownership.Owners;
import org.quorate.status.GuardianTiming;

/**
 * The daemon's interface to the control API. All methods are thread-safe, return at once and do not throw.
 * Their stages complete within the given limit, and never exceptionally.
 */
public interface ClusterControl extends ClusterView {

    /** The history that this node has recorded. */
    ClusterHistory history();

    /** This daemon's scheduling delays and timing margins. */
    Punctuality punctuality();

    /** What this node's guardian says of its own timing; empty if it has said nothing. */
    default Optional<GuardianTiming> guardianTiming() {
        return Optional.empty();
    }

    @Override
    default List<String> notes() {
        var timings = Owners.timings(state().configuration());
        var punctuality = punctuality();
        var notes = new ArrayList<>(PriorityAdvice.of(punctuality, timings,
                state().configuration().property("failure-detection").isPresent()));
        guardianTiming().ifPresent(guardian -> notes
                .addAll(GuardianAdvice.of(guardian, punctuality.heartbeats().urgency(), timings)));
        DetectionAdvice.ofRaised(state().configuration()).ifPresent(notes::add);
        history().trouble().ifPresent(why -> notes.add("this node records no history: " + why));
        notes.addAll(ShutdownBlockers.notes(state()));
        return notes;
    }

    /** The voters in this node's settings. They count until the state has a voter list. */
    List<Voter> votersAtSetUp();

    /** The reasons that would keep a resource off a node despite a move. */
    List<String> moveObstacles(Command.MoveResource move);

    /** The agents of this node. */
    AgentCatalog agents();

    /**
     * Asks a member's agents to validate the calls. Empty if it does not answer within 24 s. Without calls it
     * answers with the problems of its machine.
     *
     * @param life identifies the run of its daemon
     */
    CompletionStage<Optional<List<Objection>>> inquire(String life, List<AgentCall> calls);

    /** Has another node run a command. Unlike the stages here, its reply can fail or stay open. */
    CompletableFuture<byte[]> give(NodeName node, byte[] command);

    Invitations invitations();

    ClusterKeys keys();

    /**
     * Whether this node is a restricted arbiter. It can commit nothing, not even a question to the others.
     */
    default boolean isRestricted() {
        return keys().restricted().contains(view().node());
    }

    /** Seals values so that only this cluster's nodes can read them. */
    Vault vault();

    /** Whether a node is known to have applied the log up to this entry. */
    boolean hasApplied(NodeName node, long index);

    /**
     * Submits a command to the log. A retry with the same key has no further effect.
     *
     * @param author who has asked for it, for the history; empty for the daemon
     */
    CompletionStage<Answer> submit(Command command, String author, Duration limit);

    default CompletionStage<Answer> submit(Command command, Duration limit) {
        return submit(command, "", limit);
    }

    /**
     * Completes with {@link LocalView#revision} as soon as that differs from {@code revision}, or at the
     * limit.
     *
     * @param limit in [0 s, 10 min]
     */
    CompletionStage<Long> changed(long revision, Duration limit);

    /**
     * Leaves the cluster cleanly: moves or stops the resources, records the leave in the log, then exits. The
     * stage completes early enough for the reply to be sent before the exit.
     *
     * @param limit how long the caller waits; leaving goes on afterwards
     */
    CompletionStage<Departure> leave(String why, Duration limit);

    /**
     * Exits the daemon and leaves its resources running. The next daemon takes them over.
     *
     * @param limit how long the caller waits; the restart continues afterwards
     */
    CompletionStage<Departure> restart(Duration limit);

    /** What {@link #forceQuorum} would do now. */
    ForcedQuorum forcedQuorum();

    /**
     * Makes this node the only voter, unless the outcome has a refusal. A stalled disk holds the stage up.
     */
    CompletionStage<ForcedQuorum> forceQuorum(String user);

    /** The outcome of a submitted command. */
    sealed interface Answer {

        /** The command has this outcome in the state at this index, which this node may not have yet. */
        record Said(Outcome outcome, long index) implements Answer {}

        /** The command is not in the log and never will be. */
        record NotAgreed(String why) implements Answer {}

        /** The command may be in the log, or may still get there. Retry with the same key. */
        record Unsure(String why) implements Answer {}
    }

    /** How far the shutdown got within the limit. */
    sealed interface Departure {

        /** Nothing runs here any more; the daemon ends now. */
        record Left() implements Departure {}

        /** The node is still leaving, and waits for these things. */
        record Leaving(List<String> waitingFor) implements Departure {

            public Leaving {
                waitingFor = List.copyOf(waitingFor);
            }
        }

        /** The node cannot leave now. */
        record Stays(String why) implements Departure {}
    }
}
