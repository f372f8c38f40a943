package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import org.quorate.agent.ExitCode;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.Paint.Tone;

/** Renders the warnings and failed operations of the status page. */
record StatusFailures(StatusPage page, Paint paint) {

    private static final int INFINITE = 1_000_000;

    void render(List<JsonAt> resources) {
        warnings(resources);
        failures(resources);
    }

    /** Monitor warnings about running resources. A warning shared by several nodes is shown once. */
    private void warnings(List<JsonAt> resources) {
        var said = new LinkedHashMap<String, List<String>>();
        for (var resource : resources) {
            resource.list("warnings", item -> item).forEach(warning -> said.computeIfAbsent(
                    resource.text("primitive", "") + " on %s: " + warning.text("why", "it is degraded"),
                    _ -> new ArrayList<>()).add(warning.text("node")));
        }
        if (!said.isEmpty()) {
            page.add("");
            page.add(paint.as(Tone.STRONG, "Warnings"));
        }
        said.forEach((text, where) -> page.wrapped("  " + page.mark('!') + " ",
                text.replaceFirst("%s", Matcher.quoteReplacement(String.join(", ", where))), Tone.WARNING));
    }

    /** Degraded results are also listed among the failures, for older shells. */
    private static boolean isWarning(JsonAt failed) {
        return ExitCode.of(Math.toIntExact(failed.whole("exit", 0))).isDegraded();
    }

    private void failures(List<JsonAt> resources) {
        var found = new ArrayList<Runnable>();
        for (var resource : resources) {
            resource.list("failed", item -> item).stream().filter(failure -> !isWarning(failure))
                    .forEach(failure -> found.add(() -> failure(resource.text("primitive", ""), failure)));
        }
        if (!found.isEmpty()) {
            page.add("");
            page.add(paint.as(Tone.STRONG, "Failures")
                    + paint.as(Tone.QUIET, "  (clear them: crm resource cleanup)"));
            found.forEach(Runnable::run);
        }
    }

    /** Formats a failure, such as {@code start on n1: exit 1, no such file}. */
    static String failed(JsonAt failure) {
        var text = new StringBuilder(operation(failure.text("operation", ""))).append(" on ")
                .append(failure.text("node"));
        failure.maybe("status").map(JsonAt::text).ifPresent(status -> text.append(": ").append(
                status.equals("done") ? "exit " + failure.whole("exit", 0) : status.replace('-', ' ')));
        failure.maybe("why").map(JsonAt::text).filter(why -> !why.isEmpty())
                .ifPresent(why -> text.append(", ").append(why));
        return text.toString();
    }

    private void failure(String resource, JsonAt failure) {
        var text = new StringBuilder(failed(failure));
        long count = failure.whole("count", 0);
        if (count > 1) {
            text.append(" (").append(count >= INFINITE ? "for good" : count + " times").append(')');
        }
        failure.maybe("at").ifPresent(at -> text.append(", ").append(page.ago(at.instant())).append(" ago"));
        page.wrapped("  " + page.mark('x') + " " + resource + ": ", text.toString(), Tone.BAD);
    }

    /** Formats an operation key: {@code monitor_10000} becomes {@code monitor every 10s}. */
    static String operation(String key) {
        int underscore = key.lastIndexOf('_');
        if (underscore < 0 || key.endsWith("_0")) {
            return underscore < 0 ? key : key.substring(0, underscore);
        }
        try {
            return key.substring(0, underscore) + " every " + org.quorate.model.Durations.text(
                    java.time.Duration.ofMillis(Long.parseLong(key.substring(underscore + 1))));
        } catch (NumberFormatException e) {
            return key;
        }
    }
}
