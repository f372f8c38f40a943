package org.quorate.agents;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The parsed output of {@code crm ra test}: each step with its problem, if any. */
record AgentTestOutput(Map<String, String> steps, String refusal) {

    private static final Pattern STEP = Pattern.compile("  (ok   |odd  |WRONG)  (\\S.*)");
    private static final Pattern ENDED = Pattern.compile("ended with (\\d+)");
    /** The longest agent message shown, in characters. For longer ones the table has only the exit code. */
    private static final int LONGEST = 200;
    private static final List<String> DEATH = List.of("monitor when killed", "stop when killed",
            "start when killed", "monitor when recovered");
    /** These steps are not part of a resource's life cycle, so their findings do not count here. */
    private static final List<String> DESCRIPTION = List.of("meta-data", "validate-all");

    static AgentTestOutput of(String output) {
        var steps = new LinkedHashMap<String, String>();
        var refusal = "";
        var step = "";
        for (var line : output.lines().toList()) {
            var matcher = STEP.matcher(line);
            if (matcher.matches()) {
                step = matcher.group(2);
                steps.put(step, "");
            } else if (line.startsWith("         ")) {
                steps.merge(step, line.strip(), (some, more) -> (some + " " + more).strip());
            } else if (line.startsWith("error: ")) {
                refusal = line.substring("error: ".length());
            }
        }
        return new AgentTestOutput(steps, refusal);
    }

    /** The result of start, monitor and stop, including their repetitions. */
    String life() {
        if (steps.isEmpty()) {
            return refusal;
        }
        return steps.entrySet().stream()
                .filter(step -> !DEATH.contains(step.getKey()) && !DESCRIPTION.contains(step.getKey()))
                .filter(step -> !step.getValue().isEmpty()).findFirst().map(AgentTestOutput::fault)
                .orElse("right");
    }

    String death() {
        if (!steps.containsKey(DEATH.getFirst())) {
            return "no process";
        }
        if (steps.get(DEATH.getFirst()).contains("not a process")) {
            return "still there";
        }
        return DEATH.stream().filter(step -> !steps.getOrDefault(step, "was not reached").isEmpty())
                .findFirst().map(step -> fault(Map.entry(step, steps.getOrDefault(step, "was not reached"))))
                .orElse("recovered");
    }

    /** Where a wrong parameter was detected. */
    String notice() {
        if (steps.isEmpty()) {
            return "refused";
        }
        return Optional.ofNullable(steps.get("start")).filter(fault -> !fault.isEmpty())
                .map(fault -> fault(Map.entry("start", fault))).orElse("not noticed");
    }

    private static String fault(Map.Entry<String, String> step) {
        var says = step.getValue().replaceFirst("\\. It must exit .*", "").replace("|", "\\|")
                .replaceAll("[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d [A-Z]+: ", "");
        var ended = ENDED.matcher(says);
        return step.getKey() + ": " + (says.length() > LONGEST && ended.find() ? ended.group() : says);
    }
}
