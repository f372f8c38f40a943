package org.quorate.agent.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.trial.TrialFinding.Mark;
import org.quorate.agent.trial.Trial.Manners;
import org.quorate.agent.trial.Trial.Roles;

class TrialTest {

    /** The mistakes that an agent can make. */
    enum Flaw {
        STATUS_LIES, STARTS_ONCE, STOPS_ONCE, MISSES_DEATH, STOP_LEAVES_ALL, ODD_STATUS, NEVER_STARTS
    }

    /** An in-memory agent that is correct except for the given flaws. */
    private static final class Service implements TriedAgent {

        private final Contract contract;
        private final Set<Flaw> flaws;
        private final List<AgentAction> asked = new ArrayList<>();
        private boolean isStarted;
        private boolean isAlive;
        private boolean isPromoted;

        Service(Contract contract, Flaw... flaws) {
            this.contract = contract;
            this.flaws = Set.of(flaws);
        }

        @Override
        public Answer ask(AgentAction action) {
            asked.add(action);
            return switch (action) {
                case START -> start();
                case STOP -> stop();
                case PROMOTE, DEMOTE -> {
                    isPromoted = action == AgentAction.PROMOTE;
                    yield new Answer.Ended(0, "");
                }
                default -> new Answer.Ended(look(), "");
            };
        }

        private Answer start() {
            boolean isRefused = flaws.contains(Flaw.NEVER_STARTS)
                    || (isAlive && flaws.contains(Flaw.STARTS_ONCE));
            isStarted |= !isRefused;
            isAlive |= !isRefused;
            return new Answer.Ended(isRefused ? 1 : 0, isRefused ? "no port" : "");
        }

        private Answer stop() {
            boolean isRefused = !isStarted && flaws.contains(Flaw.STOPS_ONCE);
            isStarted = false;
            isAlive &= flaws.contains(Flaw.STOP_LEAVES_ALL);
            return new Answer.Ended(isRefused ? 1 : 0, "");
        }

        private int look() {
            if (flaws.contains(Flaw.STATUS_LIES)) {
                return 0;
            }
            if (isStarted && (isAlive || flaws.contains(Flaw.MISSES_DEATH))) {
                return isPromoted ? 8 : 0;
            }
            return flaws.contains(Flaw.ODD_STATUS) ? 1 : contract == Contract.LSB ? 3 : 7;
        }

        @Override
        public int kill() {
            int killed = isAlive ? 1 : 0;
            isAlive = false;
            return killed;
        }

        @Override
        public List<String> running() {
            return isAlive ? List.of("12 (web)") : List.of();
        }
    }

    private final List<TrialFinding> findings = new ArrayList<>();

    private List<TrialFinding> faults() {
        return findings.stream().filter(finding -> finding.mark() != Mark.RIGHT).toList();
    }

    @ParameterizedTest
    @EnumSource
    void aCorrectAgentPasses(Contract contract) {
        var service = new Service(contract);

        Trial.run(contract, Roles.STARTED, Manners.LEAVE_ALONE, service, findings::add);

        assertThat(faults()).isEmpty();
        assertThat(findings).extracting(TrialFinding::step).contains("start again", "stop again",
                contract.monitorAction() + " when killed", contract.monitorAction() + " after stop");
        assertThat(service.isAlive).isFalse();
    }

    @Test
    void testsPromotionAndDemotion() {
        Trial.run(Contract.OCF, Roles.PROMOTED, Manners.LEAVE_ALONE, new Service(Contract.OCF),
                findings::add);

        assertThat(faults()).isEmpty();
        assertThat(findings).extracting(TrialFinding::step).contains("promote", "monitor promoted",
                "monitor demoted");
    }

    @ParameterizedTest
    @CsvSource({"STARTS_ONCE, start again, WRONG, it exited with 1 (no port)",
            "STOPS_ONCE, stop again, WRONG, fences the node",
            "MISSES_DEATH, status when killed, WRONG, look for the process",
            "STOP_LEAVES_ALL, nothing left, WRONG, 12 (web)",
            "ODD_STATUS, status after stop, ODD, with 3",
            "NEVER_STARTS, start, WRONG, no port"})
    void reportsEachFlaw(Flaw flaw, String step, Mark mark, String says) {
        var service = new Service(Contract.LSB, flaw);

        Trial.run(Contract.LSB, Roles.STARTED, Manners.LEAVE_ALONE, service, findings::add);

        assertThat(faults()).filteredOn(finding -> finding.step().equals(step)).singleElement()
                .satisfies(finding -> assertThat(finding.mark()).isEqualTo(mark))
                .satisfies(finding -> assertThat(finding.says()).contains(says));
        assertThat(service.isAlive).isFalse();
    }

    @Test
    void leavesARunningResourceAlone() {
        var service = new Service(Contract.LSB, Flaw.STATUS_LIES);

        Trial.run(Contract.LSB, Roles.STARTED, Manners.LEAVE_ALONE, service, findings::add);

        assertThat(service.asked).containsExactly(AgentAction.MONITOR);
        assertThat(findings).singleElement().satisfies(
                finding -> assertThat(finding.says()).contains("status cannot fail", "stop it first"));
    }

    @Test
    void detectsAnAlwaysSuccessfulStatusIfAllowedToStop() {
        Trial.run(Contract.LSB, Roles.STARTED, Manners.STOP_FIRST,
                new Service(Contract.LSB, Flaw.STATUS_LIES), findings::add);

        assertThat(faults()).extracting(TrialFinding::step).containsExactly("status before start",
                "status when killed", "status after stop");
    }
}
