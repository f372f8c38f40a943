package org.quorate.agents;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** What {@code crm ra test} said of an agent: each step with what was wrong, or nothing. */
record Tried(Map<String, String> steps, String refusal) {

    private static final Pattern STEP = Pattern.compile("  (ok   |odd  |WRONG)  (\\S.*)");
    private static final Pattern ENDED = Pattern.compile("ended with (\\d+)");
    /** Of what an agent says, in characters; of more only the number stands in the table. */
    private static final int LONGEST = 200;
    private static final List<String> DEATH = List.of("monitor when killed", "stop when killed",
            "start when killed", "monitor when recovered");
    /** The cluster calls neither; what they say of a right parameter is between agent and author. */
    private static final List<String> DESCRIPTION = List.of("meta-data", "validate-all");

    static Tried of(String output) {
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
        return new Tried(steps, refusal);
    }

    /** Start, monitor and stop, each also where nothing is left to do. */
    String life() {
        if (steps.isEmpty()) {
            return refusal;
        }
        return steps.entrySet().stream()
                .filter(step -> !DEATH.contains(step.getKey()) && !DESCRIPTION.contains(step.getKey()))
                .filter(step -> !step.getValue().isEmpty()).findFirst().map(Tried::fault).orElse("right");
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

    /** Of a run with a wrong parameter: where it was noticed. */
    String notice() {
        if (steps.isEmpty()) {
            return "refused";
        }
        return Optional.ofNullable(steps.get("start")).filter(fault -> !fault.isEmpty())
                .map(fault -> fault(Map.entry("start", fault))).orElse("not noticed");
    }

    private static String fault(Map.Entry<String, String> step) {
        var says = step.getValue().replaceFirst("\\. It has to end .*", "").replace("|", "\\|")
                .replaceAll("[A-Z][a-z]{2} [ \\d]\\d \\d\\d:\\d\\d:\\d\\d [A-Z]+: ", "");
        var ended = ENDED.matcher(says);
        return step.getKey() + ": " + (says.length() > LONGEST && ended.find() ? ended.group() : says);
    }
}
