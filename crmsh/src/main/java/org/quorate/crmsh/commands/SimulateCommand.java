package org.quorate.crmsh.commands;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.TreeSet;
import org.quorate.cib.Cib;
import org.quorate.codec.CibXml;
import org.quorate.codec.SimulationJson;
import org.quorate.crmsh.drawing.DotDrawing;
import org.quorate.crmsh.drawing.PlanGraph;
import org.quorate.crmsh.drawing.SvgDrawing;
import org.quorate.crmsh.simulate.Batch;
import org.quorate.crmsh.simulate.InputFile;
import org.quorate.crmsh.simulate.LiveInput;
import org.quorate.crmsh.simulate.RecoveriesNeedingFencing;
import org.quorate.crmsh.simulate.SimulateArguments;
import org.quorate.crmsh.simulate.SimulateOptions;
import org.quorate.crmsh.simulate.SimulateOptions.Format;
import org.quorate.crmsh.simulate.SimulateOptions.Scores;
import org.quorate.crmsh.simulate.SimulateOptions.Source;
import org.quorate.crmsh.simulate.SimulationText;
import org.quorate.crmsh.simulate.StatusOverlay;
import org.quorate.policy.Policy;
import org.quorate.policy.play.ClusterSummary;
import org.quorate.policy.play.Player.Failure;
import org.quorate.policy.play.Simulation;
import org.quorate.policy.play.AssumedDigests;
import org.quorate.policy.play.WhatIf;

/** {@code crm simulate}: shows the actions that a cluster would take, and the resulting state. */
final class SimulateCommand {

    static final String USAGE = "--input <file>|--live|--inputs <dir> --out <dir> [<option> ...]";

    private final Session session;
    private final InstantSource clock;

    SimulateCommand(Session session, InstantSource clock) {
        this.session = session;
        this.clock = clock;
    }

    void run(Arguments arguments) {
        var options = options(arguments.texts());
        switch (options.source()) {
            case Source.Directory(var inputs, var out) -> runBatch(inputs, out);
            case Source.File(var file) -> run(options, name(file), read(file));
            case Source.Live() -> {
                session.screen().errorLine("note: running resources are assumed to have the parameters"
                        + " that are configured now");
                run(options, "live", StatusOverlay.of(live(session, clock.instant()),
                        Workspace.read(session).configuration()));
            }
        }
    }

    /** Reads the live CIB with its status, or {@code CIB_file} if that is set; never a shadow CIB. */
    static Cib live(Session session, Instant now) {
        return session.place().cib().map(SimulateCommand::read).orElseGet(() -> session.api().onCluster(
                () -> AssumedDigests.assume(
                        LiveInput.of(session.get("/v1/cib").field("configuration"),
                                session.get("/v1/status")),
                        now)));
    }

    private static SimulateOptions options(List<String> words) {
        try {
            return SimulateArguments.read(words);
        } catch (SimulateArguments.Wrong e) {
            throw Refusal.usage("simulate: " + e.getMessage());
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("\\.[a-z]+$", "");
    }

    static Cib read(Path file) {
        try {
            return InputFile.read(file.toString(), Files.readAllBytes(file));
        } catch (InputFile.Unreadable e) {
            throw Refusal.of(e.problems());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static Refusal unreadable(Path file, IOException e) {
        return Refusal.because(file + ": cannot be read ("
                + (e instanceof NoSuchFileException ? "no such file" : e.getMessage()) + ")");
    }

    /** Simulates one CIB and prints the result. */
    Simulation run(SimulateOptions options, String name, Cib cib) {
        var now = options.date().or(() -> Batch.recordedClock(cib)).orElseGet(clock::instant);
        check(options, cib, now);
        var asked = WhatIf.apply(cib, options.whatIfs(), now);
        if (LiveInput.isLive(cib)) {
            var unproven = RecoveriesNeedingFencing.of(asked, now);
            unproven.warnings().forEach(warning -> session.screen().errorLine("warning: " + warning));
            asked = unproven.cib();
        }
        var supposed = Simulation.of(asked, now, options.failures());
        var simulation = asked.equals(cib)
                ? supposed
                : supposed.since(ClusterSummary.of(Policy.read(cib, now)));
        warn(cib, simulation);
        checkFailures(options.failures(), simulation);
        say(options, name, simulation);
        options.output().graph().ifPresent(file -> write(file, picture(file, simulation)));
        options.output().save().ifPresent(file -> write(file,
                new String(CibXml.write(simulation.cib()), StandardCharsets.UTF_8)));
        return simulation;
    }

    /** Prints each warning once, with its location if known. */
    private void warn(Cib cib, Simulation simulation) {
        var said = new TreeSet<String>();
        for (var warning : InputFile.warnings(cib)) {
            session.screen().errorLine("warning: " + warning);
            said.add(warning.message());
        }
        simulation.plan().warnings().stream()
                .filter(warning -> said.stream().noneMatch(one -> one.startsWith(warning)))
                .forEach(warning -> session.screen().errorLine("warning: " + warning));
    }

    private static void check(SimulateOptions options, Cib cib, Instant now) {
        if (options.whatIfs().isEmpty()) {
            return;
        }
        var cluster = Policy.read(cib, now);
        for (var change : options.whatIfs()) {
            change.problem(cluster).ifPresent(problem -> {
                throw Refusal.because("simulate: " + problem);
            });
        }
    }

    /** Warns of a failure for an operation that is not in the plan: it is probably a typo. */
    private void checkFailures(List<Failure> failures, Simulation simulation) {
        for (var failure : failures) {
            var takesPlace = simulation.plan().steps().stream().map(step -> step.what())
                    .anyMatch(what -> what.task().equals(failure.task())
                            && what.resource().equals(failure.resource())
                            && what.node().equals(failure.node())
                            && what.intervalMs() == failure.intervalMs());
            if (!takesPlace) {
                session.screen().errorLine("warning: " + failure.task() + " of " + failure.resource() + " on "
                        + failure.node() + " does not take place, so it does not fail");
            }
        }
    }

    private void say(SimulateOptions options, String name, Simulation simulation) {
        var showsScores = options.output().scores() == Scores.SHOWN;
        if (options.output().format() == Format.JSON) {
            var json = showsScores
                    ? SimulationJson.withScores(name, simulation)
                    : SimulationJson.json(name, simulation);
            session.say(json);
            return;
        }
        SimulationText.render(simulation).forEach(session::say);
        if (showsScores) {
            session.say("\nScores:");
            SimulationText.scores(simulation).forEach(line -> session.say("  " + line));
        }
    }

    private static String picture(Path file, Simulation simulation) {
        var graph = PlanGraph.of(simulation.plan());
        return file.toString().endsWith(".dot") ? DotDrawing.draw(graph) : SvgDrawing.draw(graph);
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw Refusal.because(file + ": cannot be written (" + e.getMessage() + ")");
        }
    }

    private void runBatch(Path inputs, Path out) {
        try {
            var failures = Batch.run(inputs, out, clock.instant());
            failures.forEach(failure -> session.screen()
                    .errorLine("error: " + failure.name() + ": " + failure.cause().getMessage()));
            if (!failures.isEmpty()) {
                throw Refusal.alreadyPrinted(ExitStatus.REFUSED);
            }
        } catch (IOException e) {
            throw unreadable(inputs, e);
        }
    }
}
