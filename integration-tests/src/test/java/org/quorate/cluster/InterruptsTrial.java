package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.faults.ProgressPrinter;

/** {@code ./verify --interrupts}: kills each command at each of its steps, and types it again. */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class InterruptsTrial {

    /** More than any command makes. */
    private static final int MOST_STEPS = 30;
    private static final int KILLED = 137;
    private static final List<String> NODES = List.of("n1", "n2", "arb");
    private static final String WHOLE = "crm cluster wait && crm status nagios | grep 'OK - 3 of 3'";
    private static final String START = "crm cluster start";
    private static final String WIPE = "crm cluster stop && rm -r /etc/quorate /var/lib/quorate";

    private final BareMachines lab = new BareMachines(NODES.toArray(String[]::new));

    /** What belongs to one interruption. Its argument is the number of the step. */
    private interface AtStep {

        String apply(int step) throws IOException;
    }

    InterruptsTrial() throws IOException {
        Files.writeString(lab.node("n1").seenFromHere(Path.of("/run/shared/kill.c")),
                BundledScript.of(InterruptsTrial.class, "kill-shell-at-step.c"));
        lab.must("n1", "cd /run/shared && gcc -O2 -Wall -Wextra -Werror -shared -fPIC -o kill.so kill.c");
    }

    @AfterEach
    void end() {
        lab.close();
    }

    private void form() throws IOException {
        lab.must("n1", "crm cluster init -y && " + BareMachines.CALM
                + " && crm -w configure primitive vip ocf:quorate:IPaddr ip=10.77.0.100");
        lab.must("n2", lab.joinLine("n1"));
        lab.must("arb", lab.joinLine("n1") + " --arbiter");
        lab.eventually("n1", WHOLE);
    }

    /**
     * The repetition must succeed, or be refused with the words {@code done}.
     *
     * @param check requires the command's effect, and undoes it
     */
    private void interrupt(String node, AtStep command, String done, AtStep check) throws IOException {
        for (int step = 1; step < MOST_STEPS; step++) {
            var line = command.apply(step);
            var first = lab.type(node, "sh -c 'export LD_PRELOAD=/run/shared/kill.so KILL_AT_STEP=\"$$ "
                    + step + "\"; exec " + line + "'; exit $?");
            var last = first.exit() == KILLED ? lab.type(node, line) : first;
            assertThat(last.succeeded() || (!done.isEmpty() && last.text().contains(done)))
                    .as("%s, after step %d: %s", line, step, last.text()).isTrue();
            var _ = check.apply(step);
            if (first.exit() != KILLED) {
                ProgressPrinter.say(line.replaceAll(" --token.*", "") + " has " + (step - 1) + " steps");
                assertThat(step).isGreaterThan(1);
                return;
            }
        }
        throw new AssertionError("the command has more than " + MOST_STEPS + " steps");
    }

    private void assertUntouched() throws IOException {
        assertThat(lab.must("n1", "cat /var/log/quorate/quorated.log"))
                .containsOnlyOnce("start vip on n1 is done").doesNotContain("stop vip");
    }

    @Test
    void init() throws IOException {
        interrupt("n1", _ -> "crm cluster init -y", "if its daemon is off: " + START,
                _ -> lab.must("n1", START + " && crm cluster wait && crm cluster token && " + WIPE));
    }

    @Test
    void restart() throws IOException {
        form();
        interrupt("n1", _ -> "crm cluster restart", "", _ -> lab.eventually("n1", WHOLE));
        interrupt("n1", _ -> "crm cluster restart --all", "", _ -> lab.eventually("n1", WHOLE));
        assertUntouched();
    }

    @Test
    void stopAll() throws IOException {
        form();
        interrupt("n1", _ -> "crm cluster stop --all", "", _ -> {
            for (var node : NODES) {
                assertThat(lab.eventually(node, "crm cluster status 2>&1 | grep 'not running' && ip address"))
                        .doesNotContain("10.77.0.100/");
            }
            for (var node : NODES) {
                lab.must(node, START);
            }
            return lab.eventually("n1", WHOLE);
        });
    }

    @Test
    void changeNode() throws IOException {
        form();
        interrupt("n2", step -> {
            lab.must("n2", "ip address add 10.77.0." + (20 + step) + "/24 dev eth0");
            return "crm cluster change-node -y -i 10.77.0." + (20 + step);
        }, "", step -> lab.eventually("n1", WHOLE + " && ! crm cluster status | grep settling"
                + " && grep 'peer.n2.*10.77.0." + (20 + step) + ":' /etc/quorate/quorated.conf"));
        assertUntouched();
    }

    @Test
    void remove() throws IOException {
        form();
        interrupt("n1", _ -> "crm cluster remove -F arb", "is not among the voters", _ -> {
            lab.eventually("n1", "crm status | grep '2 of 2' && ! crm cluster status | grep settling");
            lab.eventually("arb", "! crm cluster status && rm -r /etc/quorate /var/lib/quorate");
            lab.must("arb", lab.joinLine("n1") + " --arbiter");
            return lab.eventually("n1", WHOLE + " && ! crm cluster status | grep settling");
        });
        assertUntouched();
    }
}
