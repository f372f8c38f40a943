package org.quorate.witness;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.agent.FenceOutcome;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.state.ClusterState;

/**
 * One attempt to fence a node by the witness: read, write, read the poison pill back, wait, and read again.
 * Times are nanoseconds on CLOCK_BOOTTIME.
 *
 * @param clearedAt when a majority has confirmed that the target's leases are old enough
 * @param limit when the attempt is given up
 */
public record PillDelivery(long ticket, WitnessOrder order, Mail.PoisonPill pill, Stage stage,
        OptionalLong clearedAt, long limit) {

    /** The time for the reads and the write, beyond the two waits. */
    private static final Duration SPARE = Duration.ofSeconds(15);

    /** The stages follow in this order, and any can lead to the last. */
    sealed interface Stage {

        record Looking() implements Stage {}

        /** Only the next read tells whether the write has landed. */
        record Written() implements Stage {}

        /** The poison pill has been in these mailboxes since that time. */
        record Waiting(List<String> mailboxes, long since) implements Stage {}

        record Ended(FenceOutcome outcome) implements Stage {}
    }

    static PillDelivery begin(long ticket, WitnessOrder order, String life, long now) {
        var terms = order.terms();
        return new PillDelivery(ticket, order,
                new Mail.PoisonPill(terms.boot(), terms.epoch(), order.index(), life + "/" + ticket),
                new Stage.Looking(), OptionalLong.empty(),
                now + order.leaseWait().plus(terms.afterPill()).plus(SPARE).toNanos());
    }

    PillDelivery at(Stage next) {
        return new PillDelivery(ticket, order, pill, next, clearedAt, limit);
    }

    PillDelivery failed(String why) {
        return at(new Stage.Ended(new FenceOutcome.Failed(why, "")));
    }

    private PillDelivery succeeded() {
        return at(new Stage.Ended(new FenceOutcome.Done("")));
    }

    PillDelivery cleared(long now) {
        return new PillDelivery(ticket, order, pill, stage, OptionalLong.of(now), limit);
    }

    /** From when the last read may begin; {@link Long#MAX_VALUE} while that is unknown. */
    long dueAt(Leases leases) {
        if (!(stage instanceof Stage.Waiting waiting)) {
            return Long.MAX_VALUE;
        }
        long leaseEnd = order.lost().isPresent()
                ? clearedAt.orElse(Long.MAX_VALUE)
                : leases.grantedAt().applyAsLong(order.target()) + order.leaseWait().toNanos();
        return Math.max(waiting.since() + order.terms().afterPill().toNanos(), leaseEnd);
    }

    /** A target that has joined from another boot needs no more proof. */
    PillDelivery following(ClusterState state, long now) {
        var target = state.nodes().get(order.target());
        if (target != null && target.changedAt() > order.index()
                && target.traits().boot().differsFrom(order.boot())) {
            return succeeded();
        }
        return now < limit || stage instanceof Stage.Ended
                ? this
                : failed("its reset was not proved in time");
    }

    /**
     * Takes a read into account.
     *
     * @param isFree whether that read was clean for the writer, or the writer has not submitted
     * @param isDue whether both waits had ended when it began
     */
    PillDelivery after(WitnessReading reading, boolean isFree, boolean isDue, long now) {
        var seen = reading.of(order.target(), order.terms());
        var holding = seen.stream().filter(box -> box.mail().equals(pill)).map(WitnessReading.Mailbox::id)
                .toList();
        int needed = order.terms().blocking();
        var cause = reading.fault().isEmpty() ? "" : ": " + reading.fault();
        return switch (stage) {
            case Stage.Looking() ->
                isFree && seen.size() >= needed ? this : failed("the witness allows no poison pill" + cause);
            case Stage.Written() -> holding.size() >= needed
                    ? at(new Stage.Waiting(holding, now))
                    : failed("the poison pill is not on the witness" + cause);
            case Stage.Waiting(var mailboxes, var since) -> {
                var left = mailboxes.stream().filter(
                        id -> holding.contains(id) || seen.stream().noneMatch(box -> box.id().equals(id)))
                        .toList();
                if (left.size() < needed) {
                    yield failed("an older write has replaced the poison pill");
                }
                yield isDue && isFree && left.stream().filter(holding::contains).count() >= needed
                        ? succeeded()
                        : at(new Stage.Waiting(left, since));
            }
            case Stage.Ended _ -> this;
        };
    }
}
