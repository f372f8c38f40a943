package org.quorate.crmsh.commands.configure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cib.Cib;
import org.quorate.codec.CibXml;
import org.quorate.codec.SimulationJson;
import org.quorate.codec.SimulationText;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.PacemakerTools;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.simulate.Batch;
import org.quorate.crmsh.simulate.InputFile;
import org.quorate.crmsh.simulate.SimulateArguments;
import org.quorate.crmsh.simulate.SimulateOptions;
import org.quorate.crmsh.simulate.SimulateOptions.Format;
import org.quorate.crmsh.simulate.SimulateOptions.Scores;
import org.quorate.crmsh.simulate.SimulateOptions.Source;
import org.quorate.crmsh.simulate.StatusOverlay;
import org.quorate.drawing.DotDrawing;
import org.quorate.drawing.PlanGraph;
import org.quorate.drawing.SvgDrawing;
import org.quorate.model.Configuration;
import org.quorate.model.text.OptionParser;
import org.quorate.pacemaker.SavedStatus;
import org.quorate.policy.Plan;
import org.quorate.policy.Policy;
import org.quorate.policy.play.AssumedDigests;
import org.quorate.policy.play.ClusterSummary;
import org.quorate.policy.play.Player.Failure;
import org.quorate.policy.play.Simulation;
import org.quorate.policy.play.WhatIf;

/** {@code crm simulate}: shows the actions that a cluster would take, and the resulting state. */
public final class SimulateCommand {

    public static final String USAGE = "--input <file>|--live|--inputs <dir> --out <dir>"
            + " [--json] [<option> ...]";

    private final Session session;
    private final InstantSource clock;

    public SimulateCommand(Session session, InstantSource clock) {
        this.session = session;
        this.clock = clock;
    }

    public void run(Arguments arguments) {
        var options = options(arguments.texts().stream()
                .flatMap(word -> word.equals("--json") ? Stream.of("--format", "json") : Stream.of(word))
                .toList());
        switch (options.source()) {
            case Source.Directory(var inputs, var out) -> runBatch(inputs, out);
            case Source.File(var file) -> run(options, name(file), read(file));
            case Source.Live() -> {
                if (session.place().cib().isPresent()) {
                    run(options, "live", StatusOverlay.of(live(session, clock.instant()),
                            Workspace.read(session).configuration()));
                } else {
                    ask(options, session.shadow().map(_ -> Workspace.read(session).configuration()));
                }
            }
        }
    }

    /** Lets the daemon simulate, and prints the result. */
    LiveSimulation ask(SimulateOptions options, Optional<Configuration> configuration) {
        var simulation = LiveSimulation.ask(session, options, configuration);
        checkFailures(options.failures(), simulation.plan());
        simulation.print();
        options.output().graph().ifPresent(file -> write(file, picture(file, simulation.plan())));
        options.output().save().ifPresent(file -> write(file, CibXml.write(AssumedDigests
                .assume(CibXml.read(simulation.cib().getBytes(StandardCharsets.UTF_8)), clock.instant())
                .root())));
        return simulation;
    }

    /** Reads the live CIB with its status, or {@code CIB_file} if that is set; never a shadow CIB. */
    static Cib live(Session session, Instant now) {
        return session.place().cib().map(SimulateCommand::read)
                .orElseGet(() -> AssumedDigests.assume(new PacemakerTools(session).liveCib(), now));
    }

    private static SimulateOptions options(List<String> words) {
        try {
            return SimulateArguments.read(words);
        } catch (OptionParser.Misuse e) {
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
        if (cib.isOfQuorate()) {
            session.screen().errorLine("note: a saved status is simulated by Pacemaker's rules; the cluster "
                    + "may hold a start back, and says so in crm simulate --live");
        }
        var asked = WhatIf.apply(cib, options.whatIfs(), now);
        var supposed = SavedStatus.simulate(asked, now, options.failures());
        var simulation = asked.equals(cib)
                ? supposed
                : supposed.since(ClusterSummary.of(Policy.read(cib, now)));
        warn(cib, simulation);
        checkFailures(options.failures(), simulation.plan());
        say(options, name, simulation);
        options.output().graph().ifPresent(file -> write(file, picture(file, simulation.plan())));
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
    private void checkFailures(List<Failure> failures, Plan plan) {
        for (var failure : failures) {
            if (plan.steps().stream().map(Plan.Step::what).noneMatch(failure::isOf)) {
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

    private static String picture(Path file, Plan plan) {
        var graph = PlanGraph.of(plan);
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
