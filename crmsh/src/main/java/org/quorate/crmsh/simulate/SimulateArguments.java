package org.quorate.crmsh.simulate;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.crmsh.simulate.SimulateOptions.Format;
import org.quorate.crmsh.simulate.SimulateOptions.Output;
import org.quorate.crmsh.simulate.SimulateOptions.Scores;
import org.quorate.crmsh.simulate.SimulateOptions.Source;
import org.quorate.model.text.Instants;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.model.text.OptionParser.Misuse;
import org.quorate.policy.play.Player.Failure;
import org.quorate.policy.play.WhatIf;

/** Parses the arguments of {@code crm simulate}. */
public final class SimulateArguments {

    private static final List<String> WHAT_IFS = List.of("node-up", "node-down", "node-lost", "node-standby",
            "node-online", "resource-failed", "quorum", "ticket-granted", "ticket-revoked", "ticket-standby");

    private static final Pattern FAILURE = Pattern
            .compile("(.+)_(start|stop|promote|demote|monitor|migrate_to"
                    + "|migrate_from|reload-agent)_(\\d{1,12})@([^=]+)=(\\d{1,3})");

    private SimulateArguments() {}

    /** Throws {@link Misuse} with the first invalid argument and the expected form. */
    public static SimulateOptions read(List<String> words) {
        var known = new OptionParser().flag("live").flag("scores").value("input").value("inputs").value("out")
                .value("date").value("operation-fails").value("format").value("graph").value("save");
        WHAT_IFS.forEach(known::value);
        var given = known.parse(words);
        given.words().stream().findFirst().ifPresent(word -> {
            throw new Misuse("'" + word + "' belongs to no option; a file is given as --input " + word);
        });
        var whatIfs = given.uses().stream().filter(use -> WHAT_IFS.contains(use.name()))
                .map(SimulateArguments::whatIf).toList();
        var failures = given.all("operation-fails").stream().map(SimulateArguments::failure).toList();
        var date = given.text("date").map(text -> Instants.parse(text)
                .orElseThrow(() -> new Misuse("'" + text + "' is not a date such as 2026-01-31T12:00:00Z")));
        var output = new Output(format(given.text("format").orElse("text")),
                given.has("scores") ? Scores.SHOWN : Scores.HIDDEN,
                given.text("graph").map(SimulateArguments::picture),
                given.text("save").map(SimulateArguments::path));
        return new SimulateOptions(source(given), date, whatIfs, failures, output);
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new Misuse("'" + text + "' is not a file name: " + e.getReason());
        }
    }

    private static Path picture(String text) {
        if (!text.endsWith(".svg") && !text.endsWith(".dot")) {
            throw new Misuse("--graph " + text + ": expected FILE.svg or FILE.dot");
        }
        return path(text);
    }

    private static Format format(String text) {
        return switch (text) {
            case "text" -> Format.TEXT;
            case "json" -> Format.JSON;
            default -> throw new Misuse("--format " + text + ": expected text or json");
        };
    }

    private static Failure failure(String text) {
        var match = FAILURE.matcher(text);
        if (!match.matches()) {
            throw new Misuse(
                    "--operation-fails " + text
                            + ": expected RESOURCE_OPERATION_INTERVAL@NODE=CODE, as in web_start_0@n1=1 or "
                            + "web_monitor_10000@n1=7");
        }
        return new Failure(match.group(1), match.group(2), Long.parseLong(match.group(3)), match.group(4),
                Integer.parseInt(match.group(5)));
    }

    private static WhatIf whatIf(OptionParser.Use use) {
        return WhatIf.named(use.name(), use.value()).orElseThrow(
                () -> new Misuse("--" + use.name() + " " + use.value() + ": expected lost or held"));
    }

    private static Source source(Given given) {
        long count = Stream.of("input", "inputs", "live").filter(given::has).count();
        if (count != 1) {
            throw new Misuse(count == 0
                    ? "specify what to simulate: --input FILE, --live, or --inputs DIR --out DIR"
                    : "give only one of --input, --live and --inputs");
        }
        if (given.has("live")) {
            return new Source.Live();
        }
        if (given.has("input")) {
            return new Source.File(path(given.needed("input")));
        }
        var out = given.text("out")
                .orElseThrow(() -> new Misuse("--inputs DIR needs --out DIR, where the answers go"));
        if (Stream.concat(WHAT_IFS.stream(), Stream.of("operation-fails", "graph", "save", "date"))
                .anyMatch(given::has)) {
            throw new Misuse("with --inputs every file is simulated as it is; dates come from its dates.tsv");
        }
        return new Source.Directory(path(given.needed("inputs")), path(out));
    }

}
