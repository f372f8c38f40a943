package org.quorate.simulation.environment;

import java.util.EnumMap;
import java.util.Map;
import org.quorate.agent.AgentAction;
import org.quorate.agent.ExitCode;

/** The current behaviour of a machine's agents. */
public final class AgentBehaviour {

    /** A way in which an agent misbehaves. */
    public enum Defect {
        SLOW, HANGS, FAILS,
        /** Reports a start or promotion that did not happen. */
        IDLE_START,
        /** Reports a stop or demotion that did not happen. */
        FALSE_STOP,
        /** Exits with a random code. */
        RANDOM_CODE
    }

    /** The planned duration, effect and exit code of one agent run. */
    public record AgentRunPlan(long duration, long effectAfter, Effect effect, ExitCode code) {

        /** The same run without a false report. A run that reports an error is unchanged. */
        public AgentRunPlan honest(AgentAction action) {
            return code == ExitCode.ERROR
                    ? this
                    : new AgentRunPlan(duration, effectAfter, Effect.of(action), ExitCode.OK);
        }
    }

    /** The effect of an agent run on its service. */
    public enum Effect {

        ACTIVATE, PROMOTE, DEMOTE, DEACTIVATE, HAND_OVER, TAKE, LOOK, NOTHING;

        /** The effect of the action if the agent works correctly. */
        static Effect of(AgentAction action) {
            return switch (action) {
                case START -> ACTIVATE;
                case PROMOTE -> PROMOTE;
                case DEMOTE -> DEMOTE;
                case STOP -> DEACTIVATE;
                case MONITOR -> LOOK;
                case MIGRATE_TO -> HAND_OVER;
                case MIGRATE_FROM -> TAKE;
                default -> NOTHING;
            };
        }
    }

    private static final long FOR_EVER = 3_600_000_000_000L;
    private static final ExitCode[] CODES = {ExitCode.OK, ExitCode.ERROR, ExitCode.ARGS,
            ExitCode.NOT_INSTALLED, ExitCode.NOT_RUNNING, ExitCode.PROMOTED, ExitCode.DEGRADED};

    private final Dice dice;
    private final FaultEffectCounts happenings;
    private final Map<Defect, Integer> defects = new EnumMap<>(Defect.class);
    private boolean lied;

    public AgentBehaviour(Dice dice, FaultEffectCounts happenings) {
        this.dice = dice;
        this.happenings = happenings;
    }

    /** Whether agents on this machine were ever set to report falsely. */
    public boolean hasLied() {
        return lied;
    }

    public void add(Defect defect) {
        lied |= defect == Defect.IDLE_START || defect == Defect.FALSE_STOP || defect == Defect.RANDOM_CODE;
        defects.merge(defect, 1, Integer::sum);
    }

    public void remove(Defect defect) {
        defects.computeIfPresent(defect, (_, count) -> count > 1 ? count - 1 : null);
    }

    private boolean triggers(Defect defect) {
        boolean triggers = defects.containsKey(defect) && dice.chance(70);
        if (triggers) {
            happenings.note(defect);
        }
        return triggers;
    }

    private static boolean isStartOrPromote(AgentAction action) {
        return action == AgentAction.START || action == AgentAction.PROMOTE;
    }

    private static boolean isStopOrDemote(AgentAction action) {
        return action == AgentAction.STOP || action == AgentAction.DEMOTE;
    }

    public AgentRunPlan next(AgentAction action) {
        long duration = action == AgentAction.MONITOR ? dice.millis(2, 8) : dice.millis(5, 60);
        if (triggers(Defect.HANGS)) {
            duration = FOR_EVER;
        } else if (triggers(Defect.SLOW)) {
            duration = dice.millis(100, 3000);
        }
        long effectAfter = dice.chance(15) ? 0 : dice.between(0, Math.min(duration, 3_000_000_000L));
        var code = ExitCode.OK;
        var effect = Effect.of(action);
        if (triggers(Defect.FAILS)) {
            code = ExitCode.ERROR;
            effect = dice.chance(50) ? effect : Effect.NOTHING;
        } else if (triggers(Defect.RANDOM_CODE)) {
            code = CODES[dice.below(CODES.length)];
            effect = effect == Effect.LOOK ? Effect.NOTHING : dice.chance(50) ? effect : Effect.NOTHING;
        } else if ((isStartOrPromote(action) && triggers(Defect.IDLE_START))
                || (isStopOrDemote(action) && triggers(Defect.FALSE_STOP))) {
            effect = Effect.NOTHING;
        }
        return new AgentRunPlan(duration, effectAfter, effect, code);
    }
}
