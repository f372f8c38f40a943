package org.quorate.state.ownership;

import java.util.Optional;
import org.quorate.membership.Incarnation;
import org.quorate.state.Guard;
import org.quorate.state.OwnerTerms;
import org.quorate.state.PossibleOwner;
import org.quorate.state.PossibleOwner.Grant;
import org.quorate.state.PossibleOwner.Instance;
import org.quorate.state.PossibleOwner.Protection;
import org.quorate.state.PossibleOwner.Standing;
import org.quorate.state.Silence;
import org.quorate.state.Terms;
import org.quorate.state.Wait;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;

/**
 * Every change of a {@link PossibleOwner}. {@link Owners} chooses whom an entry of the log concerns.
 *
 * <p>A node becomes an owner when its claim is adopted, before any agent runs, or when a probe finds the
 * resource there. Its standing then changes like this:
 *
 * <pre>
 *   Member  --Lost------>  Lost       --Forfeited-->  Forfeited
 *   Revoked --Lost------>  Forfeited
 *   Lost      --Found by the next incarnation-->  Member
 *   Forfeited --Found by the next incarnation-->  Revoked  --Pardoned, or new terms-->  Member
 * </pre>
 *
 * <p><b>A lost node stops being an owner only by proof</b>, and never because time has passed. The proofs are
 * {@link TakenOver}, {@link Fenced}, {@link Rebooted} and {@link Superseded}. A member stops being one by
 * {@link Stopped}, {@link Left} or {@link Fenced}. {@link Unclaimed} ends both.
 */
final class OwnerMachine {

    private OwnerMachine() {}

    /** What can happen to an owner. */
    sealed interface Event {}

    /** The same incarnation gets the resource again. A new owner would have this instance and these terms. */
    record Granted(Grant grant, Instance instance, OwnerTerms terms) implements Event {}

    /** Its instance of a globally unique clone is to be promoted, or was found promoted. */
    record Promoted(Grant grant, Wait takeoverWait) implements Event {}

    /** Its start or migrate_from has succeeded, on a node that has this protection. */
    record Started(ActionId by, Work.Task task, Protection usual) implements Event {}

    /** The part of {@link Started} that a log without graces knows. */
    record Arrived(ActionId by, Protection usual) implements Event {}

    /**
     * A probe of this incarnation, or of a later one, has found the resource.
     *
     * @param inheritedWait how long a later incarnation may hold it before it has confirmed terms
     */
    record Found(Incarnation by, Grant grant, Instance seen, Wait inheritedWait) implements Event {}

    /** A stop, a demotion or a probe has shown that the node has nothing of the claim. */
    record Stopped(ActionId by, boolean isClaimedAgain) implements Event {}

    /** A demotion or a probe has shown its instance of a globally unique clone unpromoted. */
    record Demoted(ActionId by) implements Event {}

    /** The state at this log index asks for these terms. */
    record TermsOffered(Terms terms, boolean isUnbound, long at) implements Event {}

    /** The owner obeys the terms that the log had at that index. */
    record TermsConfirmed(long basedOn, boolean isUnbound) implements Event {}

    /** The owner reports that the terms at that log index would not end its instance. */
    record Unguarded(long basedOn, boolean hasTrustedWatchdog) implements Event {}

    /** The others must wait for this long. Only a log without graces shortens a wait in this way. */
    record WaitChanged(Wait to) implements Event {}

    /** Its incarnation has ended at that log index: it was declared lost, has left, or has a successor. */
    record Lost(long at) implements Event {}

    /** Its node has been away for longer, or is off. */
    record Silent(Silence silence) implements Event {}

    /** Its node has joined again, and gets whole graces at its next loss. */
    record Rejoined() implements Event {}

    /** A claim elsewhere, or the fencing of its node, was adopted. */
    record Forfeited() implements Event {}

    /** The forfeited instance has stopped, or may run beside another. A hiccup need not stop the next. */
    record Pardoned() implements Event {}

    /** Another owner's claim, which was adopted at that log index, has succeeded. */
    record TakenOver(long adoptedAt) implements Event {}

    /** The same for the promotion of another instance of a globally unique clone. */
    record PromotionTakenOver(long adoptedAt) implements Event {}

    /** A fence device, the witness or an operator has confirmed that its machine was off. */
    record Fenced() implements Event {}

    /** Its machine has booted again. {@link FormerOwners} makes the next claim wait in case of a copy. */
    record Rebooted() implements Event {}

    /** A later incarnation on its node has probed the resource, and answers for what is there. */
    record Superseded() implements Event {}

    /** It has left the cluster cleanly. */
    record Left(boolean isSeenStopped) implements Event {}

    /** The log no longer records this claim, as when a primitive has become part of a clone. */
    record Unclaimed() implements Event {}

    /** The owner after the event; empty if it is no owner any more. */
    static Optional<PossibleOwner> next(PossibleOwner owner, Event event) {
        var same = Optional.of(owner);
        return switch (event) {
            case Granted(var grant, var instance, var terms) -> is(granted(owner, grant, instance, terms));
            case Promoted(var grant, var wait) -> is(promoted(owner, grant, wait));
            case Started started -> is(started(owner, started));
            case Arrived(var by, var usual) -> is(arrived(owner, by, usual));
            case Found found -> is(found(owner, found));
            // The result of a stop can reach the log after the adoption of the next start.
            case Stopped(var by, var isClaimedAgain) ->
                isClaimedAgain || owner.isGrantedAfter(by) ? is(demoted(owner, by)) : Optional.empty();
            case Demoted(var by) -> is(demoted(owner, by));
            // A claimer may have read the terms of a lost owner already, so they stay.
            case TermsOffered(var terms, var isUnbound, var at) ->
                owner.isLost() ? same : is(on(owner, owner.terms().offering(terms, isUnbound, at)));
            case TermsConfirmed(var basedOn, var isUnbound) ->
                owner.terms().hasChangedAfter(basedOn) ? same : is(confirmed(owner, isUnbound));
            case Unguarded report -> is(unguarded(owner, report));
            case WaitChanged(var to) -> is(on(owner, owner.terms().withWait(to)));
            case Lost _,Silent _,Rejoined _,Forfeited _,Pardoned _ ->
                is(with(owner, standing(owner.standing(), event), owner.instance(), owner.terms()));
            case TakenOver(var adoptedAt) -> wasLostBy(owner, adoptedAt) ? Optional.empty() : same;
            case PromotionTakenOver(var adoptedAt) ->
                wasLostBy(owner, adoptedAt) ? is(withPromotion(owner, Optional.empty())) : same;
            // A live migration can reach a machine after its reboot, and after its daemon has left.
            case Rebooted _ -> owner.isArriving() ? same : Optional.empty();
            case Left(var isSeenStopped) -> isSeenStopped && !owner.isArriving() ? Optional.empty() : same;
            case Fenced _,Superseded _,Unclaimed _ -> Optional.empty();
        };
    }

    private static Standing standing(Standing now, Event event) {
        return switch (now) {
            case Standing.Member _ when event instanceof Lost(var at) ->
                new Standing.Lost(at, Silence.justBegun());
            case Standing.Revoked _ when event instanceof Lost(var at) ->
                new Standing.Forfeited(at, Silence.justBegun());
            case Standing.Revoked _ when event instanceof Pardoned -> Standing.MEMBER;
            case Standing.Member _,Standing.Revoked _ -> now;
            case Standing.Lost(var at, var silence) when event instanceof Forfeited ->
                new Standing.Forfeited(at, silence);
            case Standing.Lost(var at, var silence) -> new Standing.Lost(at, silence(silence, event));
            case Standing.Forfeited(var at, var silence) ->
                new Standing.Forfeited(at, silence(silence, event));
        };
    }

    private static Silence silence(Silence now, Event event) {
        return switch (event) {
            case Silent(var noted) -> now.orLonger(noted);
            case Rejoined _ -> Silence.justBegun();
            default -> now;
        };
    }

    /**
     * Before it ran the claim, its node had the voters confirm that the lost owners' waits were over. That
     * covers the owners that were lost when the claim was first adopted. One that is lost later, such as the
     * source of a live migration, was never asked about, and may still run the resource.
     */
    private static boolean wasLostBy(PossibleOwner owner, long index) {
        return owner.standing() instanceof Standing.Ended ended && ended.at() <= index;
    }

    /**
     * The later grant wins. Terms follow the state by themselves, so a further grant leaves them as they are.
     * But if the old instance had escaped the kill, the owner proves its terms anew for the next one.
     */
    private static PossibleOwner granted(PossibleOwner owner, Grant grant, Instance instance,
            OwnerTerms offered) {
        var later = grant.isAfter(owner.grantedBy())
                ? new PossibleOwner(owner.node(), owner.incarnation(), owner.standing(), grant,
                        owner.promotion(), instance, owner.terms())
                : owner;
        boolean hasTerms = owner.terms().newest().isPresent();
        if (hasTerms && lacksKill(owner) && !lacksKill(later)) {
            return unproved(later, later.instance());
        }
        return hasTerms && offered.newest().isPresent() ? later : waitingFor(later, offered.takeoverWait());
    }

    /** The grant of the start stays, and so do terms, which cover the instance in either role. */
    private static PossibleOwner promoted(PossibleOwner owner, Grant grant, Wait wait) {
        var latest = owner.promotion().filter(known -> !grant.isAfter(known.by()))
                .or(() -> Optional.of(grant));
        return withPromotion(owner.terms().newest().isPresent() ? owner : waitingFor(owner, wait), latest);
    }

    private static PossibleOwner demoted(PossibleOwner owner, ActionId by) {
        return withPromotion(owner, owner.promotion().filter(promotion -> promotion.isAfter(by)));
    }

    /**
     * An earlier escape says nothing of the new instance. And a start in place of a migrate_from may have
     * found a service that had arrived, and that somebody has restarted by hand. Both must be examined.
     */
    private static PossibleOwner started(PossibleOwner owner, Started start) {
        boolean isUnexamined = lacksKill(owner) || (owner.isArriving() && start.task() == Work.Task.START);
        return isUnexamined && start.usual() != Protection.NONE && !owner.grant().isAfter(start.by())
                ? unproved(owner, new Instance.Present(start.usual()))
                : arrived(owner, start.by(), start.usual());
    }

    private static PossibleOwner arrived(PossibleOwner owner, ActionId by, Protection usual) {
        return owner.isArriving() && !owner.grant().isAfter(by) ? protectedBy(owner, usual) : owner;
    }

    /** Until it confirms new terms, a later incarnation obeys those of the last. */
    private static PossibleOwner found(PossibleOwner owner, Found found) {
        var instance = new Instance.Present(weaker(owner.instance(), found.seen()));
        if (found.by().equals(owner.incarnation())) {
            return granted(owner, found.grant(), instance, owner.terms());
        }
        return new PossibleOwner(owner.node(), found.by(),
                owner.isForfeited() ? Standing.REVOKED : Standing.MEMBER, found.grant(), Optional.empty(),
                instance, owner.terms().inherited(found.inheritedWait(), found.grant().at()));
    }

    /** What has arrived is covered by the guardian, and by a watchdog once its owner has confirmed that. */
    static Protection weaker(Instance earlier, Instance seen) {
        var was = earlier instanceof Instance.Present(var protection) ? protection : Protection.GUARDIAN;
        if (was == Protection.RESET) {
            return seen.equals(new Instance.Present(Protection.WATCHDOG)) ? was : Protection.NONE;
        }
        return seen instanceof Instance.Present(var now) && now.compareTo(was) < 0 ? now : was;
    }

    /** The owner has armed its watchdog, if the terms need it. */
    private static PossibleOwner confirmed(PossibleOwner owner, boolean isUnbound) {
        var terms = owner.terms().newest().orElseThrow();
        var after = with(owner, Standing.MEMBER, owner.instance(), OwnerTerms.agreed(terms, isUnbound));
        return terms.guard() == Guard.WATCHDOG && owner.isProtectedBy(Protection.GUARDIAN)
                ? protectedBy(after, Protection.WATCHDOG)
                : after;
    }

    /**
     * An instance that a kill would not end gets the next protection of its node. No wait is long enough
     * until the owner has confirmed the terms of its watchdog. A monitor and an examination may both report
     * the kill, so only a report that has seen those terms is about the watchdog.
     */
    private static PossibleOwner unguarded(PossibleOwner owner, Unguarded report) {
        if (owner.isArriving()
                || (owner.isProtectedBy(Protection.RESET)
                        && owner.terms().hasChangedAfter(report.basedOn()))) {
            return owner;
        }
        boolean restedOnAKill = !lacksKill(owner)
                && owner.terms().newest().filter(terms -> terms.guard().isEndedByKilling()).isPresent();
        return restedOnAKill && report.hasTrustedWatchdog()
                ? waitingFor(protectedBy(owner, Protection.RESET), Wait.endless())
                : protectedBy(owner, Protection.NONE);
    }

    private static boolean lacksKill(PossibleOwner owner) {
        return owner.isProtectedBy(Protection.NONE) || owner.isProtectedBy(Protection.RESET);
    }

    private static PossibleOwner unproved(PossibleOwner owner, Instance instance) {
        return with(owner, Standing.MEMBER, instance, OwnerTerms.UNPROVED);
    }

    private static PossibleOwner waitingFor(PossibleOwner owner, Wait atLeast) {
        return on(owner, owner.terms().withWait(owner.takeoverWait().orLonger(atLeast)));
    }

    private static PossibleOwner on(PossibleOwner owner, OwnerTerms terms) {
        return with(owner, owner.standing(), owner.instance(), terms);
    }

    private static PossibleOwner protectedBy(PossibleOwner owner, Protection protection) {
        return with(owner, owner.standing(), new Instance.Present(protection), owner.terms());
    }

    private static PossibleOwner withPromotion(PossibleOwner owner, Optional<Grant> promotion) {
        return new PossibleOwner(owner.node(), owner.incarnation(), owner.standing(), owner.grant(),
                promotion,
                owner.instance(), owner.terms());
    }

    private static PossibleOwner with(PossibleOwner owner, Standing standing, Instance instance,
            OwnerTerms terms) {
        return new PossibleOwner(owner.node(), owner.incarnation(), standing, owner.grant(),
                owner.promotion(),
                instance, terms);
    }

    private static Optional<PossibleOwner> is(PossibleOwner owner) {
        return Optional.of(owner);
    }
}
