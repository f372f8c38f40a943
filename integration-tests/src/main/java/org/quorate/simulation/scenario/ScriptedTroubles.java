package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.simulation.environment.Dice;
import org.quorate.simulation.environment.Network.Weather;
import org.quorate.simulation.scenario.Trouble.Ambush;
import org.quorate.simulation.scenario.Trouble.Moment;
import org.quorate.simulation.scenario.Trouble.Reaction;
import org.quorate.simulation.scenario.Trouble.Strike;
import org.quorate.simulation.scenario.Trouble.Target;

/**
 * Scripted sequences of troubles that lead to two owners if a safety rule is missing. Random draws would
 * rarely produce them.
 */
public final class ScriptedTroubles {

    /** The scripted sequences. The method that builds each one describes it. */
    public enum Story {

        CONFIRMER_RESTARTS, CHAIN_OF_LOSSES, LAGGING_VOTER, RESTARTED_TWICE, PARTLY_CUT_THEN_RESTARTED, //
        CUT_OFF_FROM_THE_LOG, STOPS_HANG, STOPPED_BETWEEN_DECISION_AND_ACT, BUSY_LEADER_CUT, //
        RESULTS_LATE, RESULT_OF_A_FORMER_LIFE, STOPPED_AT_EVERY_START, //
        LOST_AND_CUT, LOST_AND_RESTARTED, //
        LEFT_BEHIND_BY_TWO_LISTS, CUT_OFF_WITH_THE_OLD_LIST, TIMES_SHORTENED, FENCED_LATE, LOST_AND_STALLED;

        /** The fencing set-up that the story needs. */
        FencingSetup power() {
            return this == FENCED_LATE
                    ? new FencingSetup(List.of(FencingDraw.FIRST_DEVICE), new TreeSet<>(),
                            new TreeSet<>(List.of(new ResourceId("db"))))
                    : FencingSetup.NONE;
        }
    }

    /** The stories that {@link TroubleDraw#drawVoters} picks from. */
    static final List<Story> LATER = List.of(Story.LEFT_BEHIND_BY_TWO_LISTS, Story.CUT_OFF_WITH_THE_OLD_LIST,
            Story.TIMES_SHORTENED);

    /** The stories that {@link #draw} picks from. Extending the list would change every seed's scenario. */
    private static final List<Story> DRAWN = List.of(Story.values()).subList(0, 10);
    private static final NodeName FIRST = new NodeName("n1");
    private static final NodeName SECOND = new NodeName("n2");
    private static final List<Long> LONG = List.of(900L, 1500L, 3000L, 6000L);

    private static final long STALL_LIMIT = 2_000_000_000L;

    private final Dice dice;
    private final long from;
    private final long until;

    ScriptedTroubles(Dice dice, long from, long until) {
        this.dice = dice;
        this.from = from;
        this.until = until;
    }

    List<Trouble> draw() {
        var troubles = new ArrayList<Trouble>();
        long at = dice.between(from, from + (until - from) / 2);
        int plots = 1 + dice.below(2);
        for (int i = 0; i < plots; i++) {
            troubles.addAll(plot(at));
            at = dice.between(at, until);
        }
        return troubles;
    }

    private List<Trouble> plot(long at) {
        return plot(dice.pick(DRAWN), at);
    }

    List<Trouble> plot(Story story, long at) {
        return switch (story) {
            case CONFIRMER_RESTARTS -> confirmerRestarts(at);
            case CHAIN_OF_LOSSES -> chainOfLosses(at);
            case LAGGING_VOTER -> laggingVoter(at);
            case RESTARTED_TWICE -> restartedTwice(at);
            case PARTLY_CUT_THEN_RESTARTED -> partlyCutThenRestarted(at);
            case CUT_OFF_FROM_THE_LOG -> cutOffFromTheLog(at);
            case STOPS_HANG -> stopsHang(at);
            case STOPPED_BETWEEN_DECISION_AND_ACT -> stoppedBetweenDecisionAndAct(at);
            case BUSY_LEADER_CUT -> busyLeaderCut(at);
            case RESULTS_LATE -> resultsLate(at);
            case RESULT_OF_A_FORMER_LIFE -> resultOfAFormerLife(at);
            case STOPPED_AT_EVERY_START -> stoppedAtEveryStart(at);
            case LOST_AND_CUT -> lostWithAYoungLease(at, Reaction.CUT);
            case LOST_AND_RESTARTED -> lostWithAYoungLease(at, Reaction.RESTART_DAEMON);
            case LOST_AND_STALLED -> lostWithAYoungLease(at, Reaction.STOP_DAEMON);
            case LEFT_BEHIND_BY_TWO_LISTS -> leftBehind(at);
            case CUT_OFF_WITH_THE_OLD_LIST -> cutOffWithTheOldList(at);
            case TIMES_SHORTENED -> timesShortened(at);
            case FENCED_LATE -> fencedLate(at);
        };
    }

    private long length() {
        return dice.pick(LONG) * 1_000_000;
    }

    private Reaction loss() {
        return dice.pick(List.of(Reaction.CUT, Reaction.CUT, Reaction.STOP_DAEMON, Reaction.POWER_LOSS));
    }

    private Strike strike(long at, long length, Target target, Reaction reaction) {
        return new Strike(at, length, target, reaction);
    }

    /**
     * The DC gives up on an owner whose log has stalled since then. A run is too short for the real limit.
     */
    private Strike stalled(long since) {
        return strike(since + STALL_LIMIT, 0, Target.ACTIVE, Reaction.LOST_WITH_A_LEASE);
    }

    /** A voter restarts just after it has confirmed a takeover, and loses its memory. */
    private List<Trouble> confirmerRestarts(long at) {
        return List.of(strike(at, length(), Target.ACTIVE, Reaction.CUT_FROM_ONE),
                strike(at + dice.millis(300, 800), length(), Target.ACTIVE, Reaction.CUT_LOG),
                new Ambush(at, 50_000_000, Moment.VOTER_CONFIRMS, dice.below(2), Reaction.RESTART_DAEMON,
                        dice.millis(0, 20)));
    }

    /** The node that should take over is lost just before or after it does. */
    private List<Trouble> chainOfLosses(long at) {
        return List.of(strike(at, length(), Target.ACTIVE, loss()),
                new Ambush(at, length(), Moment.START_ADOPTED, 0, loss(), dice.millis(0, 60)),
                new Ambush(at, length(), Moment.START_ADOPTED, 1 + dice.below(2), loss(),
                        dice.millis(0, 20)));
    }

    private List<Trouble> laggingVoter(long at) {
        return List.of(strike(at, dice.millis(400, 1500), Target.IDLE, Reaction.LAG),
                strike(at + dice.millis(0, 200), length(), Target.ACTIVE, Reaction.CUT_FROM_ONE),
                strike(at + dice.millis(0, 300), dice.millis(5000, 7000), Target.ACTIVE, Reaction.CUT_LOG));
    }

    /** The daemon restarts, and is lost again before it has reported what runs. */
    private List<Trouble> restartedTwice(long at) {
        return List.of(strike(at, 50_000_000, Target.ACTIVE, Reaction.RESTART_DAEMON),
                strike(at, length(), Target.ACTIVE, Reaction.HANGING_AGENTS),
                strike(at + dice.millis(150, 600), length(), Target.ACTIVE, loss()));
    }

    private List<Trouble> partlyCutThenRestarted(long at) {
        return List.of(strike(at, length(), Target.ACTIVE, Reaction.CUT_FROM_ONE),
                strike(at + dice.millis(500, 900), 50_000_000, Target.ACTIVE, Reaction.RESTART_DAEMON),
                strike(at + dice.millis(600, 1100), length(), Target.ACTIVE, Reaction.HANGING_AGENTS));
    }

    /** The owner's heartbeats arrive, so it keeps its lease. Its log stalls, so it is declared lost. */
    private List<Trouble> cutOffFromTheLog(long at) {
        long length = dice.millis(5200, 8000);
        return List.of(strike(at, length, Target.ACTIVE, Reaction.CUT_LOG), stalled(at),
                new Trouble.Operation(at + dice.millis(10, 100), Trouble.Act.WRITE,
                        node()));
    }

    /** Stops hang, so only the guardian ends the resources. Lease answers may arrive late. */
    private List<Trouble> stopsHang(long at) {
        long slowest = dice.chance(50) ? 1_000_000 : dice.millis(100, 280);
        return List.of(new Trouble.BadWeather(at, 1_000_000_000, new Weather(0, slowest, 0)),
                strike(at + 300_000_000, length(), Target.ACTIVE, Reaction.HANGING_AGENTS),
                strike(at + dice.millis(301, 600), length(), Target.ACTIVE, loss()));
    }

    /** The daemon checks its lease, is paused, and then acts. */
    private List<Trouble> stoppedBetweenDecisionAndAct(long at) {
        return List.of(new Trouble.StoppedAtStart(at, length(), node()),
                new Trouble.Operation(at + dice.millis(1, 100), Trouble.Act.RESTART, node()));
    }

    /**
     * The owner sends heartbeats but applies nothing, so it is declared lost with a fresh lease. It is then
     * cut off, or its daemon restarts or stalls. Its stop operations hang.
     */
    private List<Trouble> lostWithAYoungLease(long at, Reaction then) {
        long length = dice.millis(7000, 8000);
        return List.of(strike(at, length, Target.ACTIVE, Reaction.LAG), stalled(at),
                new Trouble.Operation(at + dice.millis(10, 100), Trouble.Act.WRITE, node()),
                new Ambush(at, length(), Moment.DECLARED_LOST, 0, Reaction.HANGING_AGENTS, 0),
                new Ambush(at, length(), Moment.DECLARED_LOST, 0, then, dice.millis(0, 5)));
    }

    /** Two voters are added in turn while the owner applies nothing. It is then cut off with one voter. */
    private List<Trouble> leftBehind(long at) {
        return List.of(strike(at, dice.millis(7000, 8000), Target.ACTIVE, Reaction.LAG),
                new Trouble.VoterComes(at + 1_000_000, 0, new NodeName("n8")),
                new Trouble.VoterComes(at + 2_000_000, 0, new NodeName("n9")),
                new Ambush(at, dice.millis(3000, 6000), Moment.VOTERS_CHANGED, 1,
                        Reaction.CUT_OFF_WITH_ONE, dice.millis(0, 300)));
    }

    /** Like {@link #leftBehind}, but the voter that stays with the owner also has the old list. */
    private List<Trouble> cutOffWithTheOldList(long at) {
        var troubles = new ArrayList<>(leftBehind(at));
        troubles.add(strike(at, dice.millis(7000, 8000), Target.PARTNER, Reaction.LAG));
        return troubles;
    }

    /** Failure detection is shortened while the owner lags. The owner still uses the longer lease. */
    private List<Trouble> timesShortened(long at) {
        return List.of(new Trouble.Operation(at, Trouble.Act.SLOWER, node()),
                strike(at + 900_000_000, dice.millis(7000, 8000), Target.ACTIVE, Reaction.LAG),
                new Trouble.Operation(at + 950_000_000, Trouble.Act.FASTER, node()),
                strike(at + dice.millis(1500, 2200), length(), Target.ACTIVE, Reaction.HANGING_AGENTS),
                strike(at + dice.millis(2250, 2500), dice.millis(3000, 6000), Target.ACTIVE, Reaction.CUT));
    }

    /**
     * The only eligible node is cut off and rebooted at once, but the fence device answers late. Meanwhile
     * the node returns, runs the service and is cut off again. The answer is then about its previous life.
     */
    private List<Trouble> fencedLate(long at) {
        long again = at + dice.millis(3600, 4400);
        return List.of(new Trouble.Operation(at, Trouble.Act.STANDBY, SECOND),
                new Trouble.Operation(at, Trouble.Act.STANDBY, new NodeName("n3")),
                new Trouble.BadSwitch(at, 2_500_000_000L, FencingDraw.FIRST_DEVICE,
                        Trouble.SwitchFault.ANSWERS_LATE),
                strike(at + 700_000_000, dice.millis(800, 1200), Target.ACTIVE, Reaction.CUT),
                new Trouble.Operation(again, Trouble.Act.ONLINE, SECOND),
                strike(again - 20_000_000, 4_000_000_000L, Target.ACTIVE, Reaction.HANGING_AGENTS),
                new Trouble.BadSwitch(again - 10_000_000, 4_000_000_000L, FencingDraw.FIRST_DEVICE,
                        Trouble.SwitchFault.REQUEST_LOST),
                strike(again, 4_000_000_000L, Target.ACTIVE, Reaction.CUT));
    }

    private List<Trouble> stoppedAtEveryStart(long at) {
        return List.of(new Trouble.StoppedAtStart(at, length(), FIRST),
                new Trouble.StoppedAtStart(at, length(), SECOND),
                new Trouble.Operation(at + 1_000_000, Trouble.Act.RESTART, node()));
    }

    private NodeName node() {
        return new NodeName("n" + (1 + dice.below(2)));
    }

    private List<Trouble> busyLeaderCut(long at) {
        return List.of(strike(at, length(), Target.ACTIVE, Reaction.POWER_LOSS),
                new Ambush(at, length(), Moment.ACTIVE, dice.below(2), Reaction.CUT, dice.millis(0, 200)),
                strike(at + dice.millis(600, 1500), length(), Target.LEADER, Reaction.CUT));
    }

    /** An agent's result arrives long after a newer decision. */
    private List<Trouble> resultsLate(long at) {
        var moment = dice.pick(List.of(Moment.STOP_ADOPTED, Moment.START_ADOPTED, Moment.STARTS));
        return List.of(new Ambush(at, dice.millis(600, 2500), moment, 0, Reaction.CUT, dice.millis(0, 30)),
                new Trouble.Operation(at + dice.millis(1, 100),
                        dice.pick(List.of(Trouble.Act.RESTART, Trouble.Act.MOVE)),
                        node()));
    }

    /**
     * A node's action results are still in transit when its daemon restarts. The new daemon is told to stop
     * the resource, and the stop hangs. Then the old result arrives.
     */
    private List<Trouble> resultOfAFormerLife(long at) {
        long late = dice.millis(900, 2000);
        long moved = at + dice.millis(600, 900);
        return List.of(new Trouble.LateResults(at, late, FIRST), new Trouble.LateResults(at, late, SECOND),
                new Ambush(at, 50_000_000, Moment.ACTIVE, 0, Reaction.RESTART_DAEMON, dice.millis(0, 10)),
                new Trouble.Operation(at + 1_000_000, Trouble.Act.RESTART, FIRST),
                strike(moved - dice.millis(0, 100), length(), Target.ACTIVE, Reaction.HANGING_AGENTS),
                new Trouble.Operation(moved, Trouble.Act.MOVE, FIRST),
                new Trouble.Operation(moved + 1_000_000, Trouble.Act.MOVE, SECOND));
    }
}
