package org.quorate.executor.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.agent.AgentAction;
import org.quorate.agent.Vault;
import org.quorate.executor.launch.AgentProcess.Spawn;
import org.quorate.model.Secrets;

/**
 * Decrypts sealed parameters just before an agent runs. No other part of the daemon holds them in clear. They
 * are masked in its output, and so are the plain passwords in its environment and arguments.
 */
final class Unsealing {

    /** Matches a line of fence agent input that has a sealed value. */
    private static final Pattern LINE = Pattern.compile("(?m)^([^=\\n]+)=(" + Secrets.SEALED + ".*)$");

    private final Vault vault;

    Unsealing(Vault vault) {
        this.vault = vault;
    }

    /** The command to run, and the decrypted secrets in it. */
    record Told(Spawn spawn, List<String> secrets) {

        Told {
            secrets = List.copyOf(secrets);
        }

        /** Plain passwords on stdin are left to {@code FenceAttempts}, which reads some output as data. */
        String masked(String text) {
            if (text.isEmpty()) {
                return text;
            }
            var all = new ArrayList<>(secrets);
            all.addAll(Secrets.among(spawn.environment()));
            Secrets.ofRecipient(spawn.environment().getOrDefault("CRM_alert_recipient", ""))
                    .ifPresent(all::add);
            for (var argument : spawn.command()) {
                var option = argument.split("=", 2);
                all.addAll(argument.startsWith("--") && option.length == 2
                        ? Secrets.among(Map.of(option[0], option[1]))
                        : Secrets.within(argument));
            }
            return Secrets.withoutAny(text, all);
        }
    }

    /** A value that this node cannot unseal. */
    static final class SealedElsewhere extends Exception {

        private static final long serialVersionUID = 1L;

        private SealedElsewhere(String name) {
            super("the value of " + name.replaceFirst("^OCF_RESKEY_", "")
                    + " was sealed in another cluster; set it again: crm resource secret");
        }
    }

    /**
     * Throws if a value was sealed in another cluster, so that no agent runs with incomplete parameters. A
     * stop runs anyway: it rarely needs a password, and trying is better than leaving the resource active.
     */
    Told of(Spawn spawn) throws SealedElsewhere {
        if (spawn.input().isEmpty() && spawn.environment().values().stream().noneMatch(Secrets::isSealed)) {
            return new Told(spawn, List.of());
        }
        boolean isStop = spawn.command().getLast().equals(AgentAction.STOP.word());
        var secrets = new ArrayList<String>();
        var environment = new TreeMap<>(spawn.environment());
        for (var variable : environment.entrySet()) {
            if (Secrets.isSealed(variable.getValue())
                    && !(isStop && vault.open(variable.getValue()).isEmpty())) {
                variable.setValue(open(variable.getKey(), variable.getValue(), secrets));
            }
        }
        var input = new StringBuilder();
        var lines = LINE.matcher(spawn.input());
        int end = 0;
        while (lines.find()) {
            input.append(spawn.input(), end, lines.start(2))
                    .append(open(lines.group(1), lines.group(2), secrets));
            end = lines.end();
        }
        input.append(spawn.input(), end, spawn.input().length());
        return new Told(new Spawn(spawn.command(), environment, input.toString()), secrets);
    }

    private String open(String name, String sealed, List<String> secrets) throws SealedElsewhere {
        var value = vault.open(sealed).orElseThrow(() -> new SealedElsewhere(name));
        secrets.add(value);
        return value;
    }
}
