package org.quorate.compare.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.compare.Stack.Product;
import org.quorate.crmsh.lab.Lab;
import org.quorate.faults.ProgressPrinter;

/**
 * {@code ./verify --compare machines [WORDS]}: one cluster for each product and protection goes through the
 * events. It fails if Quorate does harm, or if an event has no result.
 */
class MachinesTrial {

    private static final Path FOLDER = Path.of("../target/compare/machines").toAbsolutePath().normalize();
    private static final Path REPORT = FOLDER.resolve("report.md");
    private static final Pattern DETECTION = Pattern.compile("failure-detection=([^\\s,]+)");

    private final String asked = System.getenv().getOrDefault("QUORATE_COMPARE", "");
    private final String choices = DETECTION.matcher(asked).replaceAll("");
    private final Map<String, String> properties = DETECTION.matcher(asked).results().collect(
            Collectors.toMap(_ -> "failure-detection", found -> found.group(1), (_, last) -> last));
    private final List<String> steps = new ArrayList<>();
    private final List<String> wrongs = new ArrayList<>();

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void losesNoRowAndEndsNoLivingMachine() throws IOException {
        assertThat(Stream.of(Protection.values()).flatMap(protection -> Stream.of(Product.values())
                .flatMap(product -> chosen(product, protection).stream())))
                .withFailMessage("no row has the words '%s'; see docs/reference/evidence.md", choices)
                .isNotEmpty();
        Files.createDirectories(FOLDER);
        Files.deleteIfExists(REPORT);
        say(properties.isEmpty()
                ? "Both products have their default timing."
                : "Quorate has failure-detection=" + properties.get("failure-detection")
                        + ", not its default of 500 ms. Pacemaker has its default timing.");
        say("\n" + MachineOutcome.HEADING);
        for (var protection : Protection.values()) {
            for (var product : Product.values()) {
                run(product, protection);
            }
        }
        say(steps.isEmpty() ? "" : "\nAfter the power loss, the time until each step:\n");
        for (var line : steps) {
            say(line);
        }
        if (choices.isBlank()) {
            Files.copy(REPORT, FOLDER.resolveSibling("machines.md"), StandardCopyOption.REPLACE_EXISTING);
        }
        ProgressPrinter.say("\nThis report and the logs are in " + FOLDER);
        assertThat(wrongs).isEmpty();
    }

    /** The events whose row has all words of one choice. Commas separate the choices. */
    private List<MachineEvent> chosen(Product product, Protection protection) {
        return Stream.of(MachineEvent.values()).filter(event -> Stream.of(choices.split(",", -1))
                .anyMatch(choice -> words(name(event, protection, product)).containsAll(words(choice))))
                .toList();
    }

    private static List<String> words(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split("[\\s,|]+", -1)).filter(word -> !word.isEmpty())
                .toList();
    }

    private static String name(MachineEvent event, Protection protection, Product product) {
        return event.title() + " | " + protection.title() + " | " + product.title();
    }

    /** A cluster that does not recover skips its remaining events. */
    private void run(Product product, Protection protection) throws IOException {
        var events = chosen(product, protection);
        if (events.isEmpty()) {
            return;
        }
        var name = "set-up | " + protection.title() + " | " + product.title();
        var logs = FOLDER.resolve((product + "-" + protection).toLowerCase(Locale.ROOT));
        try (var lab = Lab.open(protection.plan());
                var rig = new SupervisedStack(lab, stack(product, protection, lab), logs)) {
            rig.begin(product == Product.QUORATE ? properties : Map.of());
            for (var event : events) {
                name = name(event, protection, product);
                var outcome = MachineEventRun.of(event, rig);
                say("| " + name + " | " + outcome.cells() + " |");
                noteSteps(product, protection, outcome);
                if (product == Product.QUORATE && !outcome.wrongs(event).isEmpty()) {
                    wrongs.add(name + ": " + String.join(", ", outcome.wrongs(event)));
                }
            }
        } catch (IOException | IllegalStateException e) {
            say("| " + name + " | no result: " + String.valueOf(e.getMessage()).replace('\n', ' ') + " |");
            wrongs.add(name + ": " + e.getMessage());
        }
    }

    private static MachineStack stack(Product product, Protection protection, Lab lab) throws IOException {
        return switch (product) {
            case QUORATE -> new QuorateOnMachines(lab, protection);
            case PACEMAKER -> new PacemakerOnMachines(lab, protection);
        };
    }

    private void noteSteps(Product product, Protection protection, MachineOutcome outcome) {
        if (!outcome.steps().isEmpty()) {
            steps.add("* " + product.title() + ", " + protection.title() + ": " + outcome.steps().stream()
                    .map(step -> step.until() + " " + MachineOutcome.seconds(step.took()))
                    .collect(Collectors.joining(", "))
                    + outcome.agentTime()
                            .map(time -> "; of all that, the agents and the database take "
                                    + MachineOutcome.seconds(time))
                            .orElse(""));
        }
    }

    private static void say(String line) throws IOException {
        ProgressPrinter.say(line);
        Files.writeString(REPORT, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
