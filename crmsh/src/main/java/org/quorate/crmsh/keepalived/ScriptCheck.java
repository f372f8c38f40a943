package org.quorate.crmsh.keepalived;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agent.check.KeepalivedStops;
import org.quorate.agent.check.Subject.Habit;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.model.text.Durations;

/**
 * One node's {@code vrrp_script}. It stays a command, because a built-in check would judge some processes or
 * ports differently. Only a bare connection by {@code /dev/tcp} does not, which just bash can make.
 */
record ScriptCheck(Statement definition, NodeConf machine, MachineFacts files) {

    private static final String SOON = "1s";
    private static final Pattern CONNECTION = Pattern.compile("(?:exec \\d+|echo(?: -n)?|:|true|cat\\s*<\\s*"
            + "/dev/null)?\\s*(?:<>|<|>)\\s*/dev/tcp/([\\w.-]+)/(\\d{1,5})");

    private Word command() {
        return definition.value("script").orElse(definition.keyword().with(""));
    }

    private Optional<String> text() {
        return ScriptCommands.text(command(), machine, files);
    }

    /** Whether it gives up the addresses of all instances by stopping keepalived. */
    boolean stopsKeepalived() {
        return KeepalivedStops.areIn(command().text()) || text()
                .filter(text -> KeepalivedStops.areIn(text) && KeepalivedStops.shellOf(text).isPresent())
                .isPresent();
    }

    Duration interval(ImportProblems findings) {
        return Durations.parse(findings.seconds(definition, "interval", SOON)).orElseThrow();
    }

    /** @param isBonus whether passing raises the priority; then failing is like being ignored */
    Map<String, String> parameters(boolean isBonus, ImportProblems findings) {
        if (command().text().isBlank()) {
            findings.refuse(definition.keyword(), "'" + definition.name() + "' has no script");
        }
        var parameters = new TreeMap<>(subject(isBonus, findings));
        parameters.put("timeout",
                findings.seconds(definition, "timeout", findings.seconds(definition, "interval", SOON)));
        parameters.remove("timeout", SOON);
        for (var name : List.of("rise", "fall")) {
            parameters.put(name, Integer.toString(findings.whole(definition, name, 1, 1, 1000)));
            parameters.remove(name, "1");
        }
        definition.last("init_fail").ifPresent(_ -> parameters.put("init_fail", "true"));
        if (stopsKeepalived()) {
            parameters.put(Habit.STOPS_KEEPALIVED.parameter(), "true");
            parameters.remove("fall");
        }
        report(findings);
        return parameters;
    }

    private Map<String, String> subject(boolean isBonus, ImportProblems findings) {
        var connection = CONNECTION.matcher(command().text().strip());
        if (connection.matches()) {
            return Map.of("kind", "tcp", "target", connection.group(1) + ":" + connection.group(2));
        }
        if (KeepalivedLooks.is(command().text())) {
            return passing(command(), definition, findings);
        }
        var parameters = new TreeMap<>(
                Map.of("kind", "script", "target", ScriptCommands.of(command(), findings)));
        ScriptCommands.user(definition.value("user"), machine)
                .ifPresent(user -> parameters.put("user", user));
        if (!isBonus && !ScriptCommands.needsShell(command())) {
            parameters.put(Habit.PASS_IF_MISSING.parameter(), "true");
        }
        return Collections.unmodifiableMap(parameters);
    }

    /** In place of a check for keepalived itself. Its weight counts as it did while keepalived ran. */
    static Map<String, String> passing(Word where, Statement definition, ImportProblems findings) {
        findings.leaveOut(where, "'" + definition.name() + "' looks for keepalived, which no longer runs; "
                + "here it always passes");
        return Map.of("kind", "script", "target", "true");
    }

    private void report(ImportProblems findings) {
        if (!KeepalivedLooks.is(command().text())
                && Stream.concat(Stream.of(command().text()), text().stream())
                        .anyMatch(KeepalivedLooks::areIn)) {
            findings.leaveOut(command(), "'" + definition.name() + "' seems to look for keepalived, which no "
                    + "longer runs; take that out, or it fails on every node");
        }
        if (stopsKeepalived()) {
            findings.leaveOut(command(),
                    "'" + definition.name() + "' stops keepalived; here it fails at that command,"
                            + " and " + machine.node()
                            + " is in FAULT with all its instances until the script passes again");
        } else if (text().filter(text -> text.matches("(?s).*\\b(stop|kill)\\w*\\W+keepalived.*"))
                .isPresent()) {
            findings.leaveOut(command(),
                    "'" + definition.name() + "' seems to stop keepalived, which moves nothing"
                            + " here; let it exit with 1 instead, or use kind=process");
        }
        if (definition.last("script").filter(line -> line.arguments().size() > 1).isPresent()) {
            findings.note(command(),
                    "the words after '" + command() + "' are left out, as keepalived ignores them;"
                            + " a command with arguments needs quotes");
        }
    }
}
