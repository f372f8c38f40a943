package org.quorate.display;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import org.quorate.display.Paint.Tone;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;
import org.quorate.status.ResourceLine;
import org.quorate.status.Troubles;

/** Renders the warnings and failed operations of the status page. */
public record StatusFailures(StatusPage page, Paint paint) {

    void render(List<ResourceLine> resources) {
        warnings(resources);
        failures(resources);
    }

    /** Monitor warnings about running resources. A warning shared by several nodes is shown once. */
    private void warnings(List<ResourceLine> resources) {
        var said = new LinkedHashMap<String, List<String>>();
        for (var resource : resources) {
            resource.troubles().warnings().forEach(warning -> said.computeIfAbsent(
                    resource.id() + " on %s: " + warning.why(),
                    _ -> new ArrayList<>()).add(warning.node()));
        }
        if (!said.isEmpty()) {
            page.add("");
            page.add(paint.as(Tone.STRONG, "Warnings"));
        }
        said.forEach((text, where) -> page.wrapped("  " + page.mark('!') + " ",
                text.replaceFirst("%s", Matcher.quoteReplacement(String.join(", ", where))), Tone.WARNING));
    }

    private void failures(List<ResourceLine> resources) {
        var found = new ArrayList<Runnable>();
        for (var resource : resources) {
            resource.troubles().realFailures()
                    .forEach(failure -> found.add(() -> failure(resource.id(), failure)));
        }
        if (!found.isEmpty()) {
            page.add("");
            page.add(paint.as(Tone.STRONG, "Failures")
                    + paint.as(Tone.QUIET, "  (clear them: crm resource cleanup)"));
            found.forEach(Runnable::run);
        }
    }

    /** Formats a failure, such as {@code start on n1: exit 1, no such file}. */
    public static String failed(Troubles.Failure failure) {
        return operation(failure.operation()) + " on " + failure.node() + failure.last()
                .map(last -> ": "
                        + (last.status() == OpRecord.Status.DONE
                                ? "exit " + last.exit()
                                : EnumWords.word(last.status()).replace('-', ' '))
                        + (last.why().isEmpty() ? "" : ", " + last.why()))
                .orElse("");
    }

    private void failure(String resource, Troubles.Failure failure) {
        var text = new StringBuilder(failed(failure));
        long count = failure.count();
        if (count > 1) {
            text.append(" (").append(count >= Failures.INFINITY ? "for good" : count + " times").append(')');
        }
        failure.last().ifPresent(last -> text.append(", ").append(page.ago(last.at())).append(" ago"));
        page.wrapped("  " + page.mark('x') + " " + resource + ": ", text.toString(), Tone.BAD);
    }

    /** Formats an operation key: {@code monitor_10000} becomes {@code monitor every 10s}. */
    public static String operation(String key) {
        int underscore = key.lastIndexOf('_');
        if (underscore < 0 || key.endsWith("_0")) {
            return underscore < 0 ? key : key.substring(0, underscore);
        }
        try {
            return key.substring(0, underscore) + " every " + org.quorate.model.text.Durations.text(
                    java.time.Duration.ofMillis(Long.parseLong(key.substring(underscore + 1))));
        } catch (NumberFormatException e) {
            return key;
        }
    }

    /** A fail count as Pacemaker prints it. */
    public static String count(long count) {
        return count >= Failures.INFINITY ? "INFINITY" : Long.toString(count);
    }
}
