package org.quorate.agent.check;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.model.Printable;

/**
 * What a check has come to. It begins with the first look; after that it fails with as many failed looks in a
 * row as {@code fall} says, and passes again with as many good ones as {@code rise} says.
 *
 * @param verdict what counts now
 * @param against how many looks in a row have said otherwise since
 * @param number  what was counted last; 0 where nothing is counted
 * @param why     why it failed; empty while it passes
 */
public record CheckState(Verdict verdict, int against, long number, String why) {

    private static final Pattern FORM = Pattern.compile("(PASSES|FAILS) (\\d{1,9}) (-?\\d{1,18}) (.*)");

    /** Whether the check passes. */
    public enum Verdict {
        PASSES, FAILS
    }

    public static CheckState first(Finding finding, CheckSettings settings) {
        return switch (settings.beginning()) {
            case UNDECIDED -> of(settings.judged(finding));
            case FAILED -> new CheckState(Verdict.FAILS, 0, 0,
                    "it passes after " + settings.rise() + " good looks in a row").after(finding, settings);
        };
    }

    private static CheckState of(Finding judged) {
        return switch (judged) {
            case Finding.Passed() -> new CheckState(Verdict.PASSES, 0, 0, "");
            case Finding.Failed(var why) -> new CheckState(Verdict.FAILS, 0, 0, why);
            case Finding.Counted(var number) -> new CheckState(Verdict.PASSES, 0, number, "");
        };
    }

    /** After one more look. A number that is a weight counts at once. */
    public CheckState after(Finding finding, CheckSettings settings) {
        var judged = settings.judged(finding);
        return switch (judged) {
            case Finding.Passed() ->
                verdict == Verdict.PASSES ? unopposed() : opposed(judged, settings.rise());
            case Finding.Failed _ ->
                verdict == Verdict.FAILS ? unopposed() : opposed(judged, settings.fall());
            case Finding.Counted _ -> of(judged);
        };
    }

    private CheckState unopposed() {
        return against == 0 ? this : new CheckState(verdict, 0, number, why);
    }

    private CheckState opposed(Finding judged, int enough) {
        return against + 1 >= enough ? of(judged) : new CheckState(verdict, against + 1, number, why);
    }

    /**
     * What the node attribute says. Without a weight 1 or 0; else as keepalived counts: a positive weight
     * while the check passes, a negative one while it fails, and a number times its weight.
     */
    public String value(CheckSettings settings) {
        long weight = settings.weight();
        boolean passes = verdict == Verdict.PASSES;
        if (weight == 0) {
            return passes ? "1" : "0";
        }
        if (settings.subject() instanceof Subject.File) {
            return Long.toString(Math.clamp(number, -CheckSettings.MOST, CheckSettings.MOST) * weight);
        }
        return passes == weight > 0 ? Long.toString(weight) : "0";
    }

    /** On one line, for {@link #parse}. */
    public String text() {
        return verdict + " " + against + " " + number + " " + Printable.line(why);
    }

    /** Empty for anything that {@link #text} would not write. */
    public static Optional<CheckState> parse(String text) {
        var match = FORM.matcher(text.strip() + " ");
        return match.matches()
                ? Optional
                        .of(new CheckState(Verdict.valueOf(match.group(1)), Integer.parseInt(match.group(2)),
                                Long.parseLong(match.group(3)), match.group(4).strip()))
                : Optional.empty();
    }
}
