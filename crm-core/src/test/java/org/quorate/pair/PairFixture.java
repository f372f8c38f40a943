package org.quorate.pair;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Drives the controller of n1, whose peer n2 falls silent. */
abstract class PairFixture {

    static final NodeName N1 = new NodeName("n1");
    static final NodeName N2 = new NodeName("n2");
    static final Duration LOOK = Duration.ofMillis(100);

    Story story = Story.ofPair();
    final SortedMap<String, String> attributes = new TreeMap<>();
    PairState state = PairState.initial(N1, 0);
    Duration silence = Duration.ZERO;
    long now;
    boolean hasJoined = true;
    boolean isLeaving;
    Leadership leadership = new Leadership.Follows(N2, 1);
    Set<NodeName> replicas = Set.of(N1, N2);
    /** The silence of the peer, where it is not that of the majority. */
    Optional<Duration> heard = Optional.empty();
    Optional<String> logFault = Optional.empty();

    @BeforeEach
    void configureADevice() {
        story.configure(
                Story.primitive("power", "stonith:fence_lab", Map.of("pcmk_host_list", "n1,n2"), Map.of()));
    }

    Optional<Duration> silenceUntilItCloses() {
        return silenceUntil(new PairEffect.Close());
    }

    /** Lets up to a minute of silence pass. */
    Optional<Duration> silenceUntil(PairEffect awaited) {
        for (int look = 0; look < 600; look++) {
            now += LOOK.toNanos();
            silence = silence.plus(LOOK);
            if (step(new PairEvent.Looked()).contains(awaited)) {
                return Optional.of(silence);
            }
        }
        return Optional.empty();
    }

    PairEvent closed(Command... unapplied) {
        var later = new TreeMap<Long, Command>();
        for (var command : unapplied) {
            later.put(story.state().position().index() + later.size() + 1, command);
        }
        return new PairEvent.Closed(later, Set.of(N1, N2), 1);
    }

    List<PairEffect> step(PairEvent event) {
        var step = PairController.step(state, event, inputs(), Story.NOON, now);
        state = step.state();
        return step.effects();
    }

    PairInputs inputs() {
        return new PairInputs(story.state(), Story.PAIR,
                new MembershipView(new TreeMap<>(Map.of(N2, heard.orElse(silence))), new TreeMap<>(), silence,
                        true)
                        .withLogFault(logFault),
                silence.isZero(), leadership, replicas, new TreeMap<>(attributes),
                new PairInputs.Own(hasJoined, isLeaving, hasJoined));
    }

    /** Lets time pass in which the silence stays as it is. */
    List<PairEffect> lookAfter(Duration time) {
        now += time.toNanos();
        return step(new PairEvent.Looked());
    }
}
