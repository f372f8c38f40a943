package org.quorate.agent.check;

import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.model.text.Printable;

/**
 * The state of a check. The first attempt sets it. Then the check fails after {@code fall} consecutive
 * failures, and passes again after {@code rise} consecutive successes.
 *
 * @param health the current health
 * @param against how many consecutive attempts have contradicted the health
 * @param number the last number read; 0 if the check reads none
 * @param why why it failed; empty while it passes
 */
public record CheckState(Health health, int against, long number, String why) {

    private static final Pattern FORM = Pattern.compile("(PASSES|FAILS) (\\d{1,9}) (-?\\d{1,18}) (.*)");

    /** Whether the check passes. */
    public enum Health {
        PASSES, FAILS
    }

    public static CheckState first(Finding finding, CheckSettings settings) {
        return switch (settings.beginning()) {
            case UNDECIDED -> of(settings.judged(finding));
            case FAILED -> new CheckState(Health.FAILS, 0, 0,
                    "it passes after " + settings.rise() + " successful checks in a row")
                    .after(finding, settings);
        };
    }

    private static CheckState of(Finding judged) {
        return switch (judged) {
            case Finding.Passed() -> new CheckState(Health.PASSES, 0, 0, "");
            case Finding.Failed(var why) -> new CheckState(Health.FAILS, 0, 0, why);
            case Finding.Counted(var number) -> new CheckState(Health.PASSES, 0, number, "");
        };
    }

    /** The state after one more attempt. A weighted number takes effect at once. */
    public CheckState after(Finding finding, CheckSettings settings) {
        var judged = settings.judged(finding);
        return switch (judged) {
            case Finding.Passed() ->
                health == Health.PASSES ? unopposed() : opposed(judged, settings.rise());
            case Finding.Failed _ ->
                health == Health.FAILS ? unopposed() : opposed(judged, settings.fall());
            case Finding.Counted _ -> of(judged);
        };
    }

    private CheckState unopposed() {
        return against == 0 ? this : new CheckState(health, 0, number, why);
    }

    private CheckState opposed(Finding judged, int enough) {
        return against + 1 >= enough ? of(judged) : new CheckState(health, against + 1, number, why);
    }

    /**
     * The value of the node attribute. Without a weight it is 1 or 0. Weights work as in keepalived: a
     * positive one applies while the check passes, a negative one while it fails, and a number is multiplied
     * by the weight.
     */
    public String value(CheckSettings settings) {
        long weight = settings.weight();
        boolean passes = health == Health.PASSES;
        if (weight == 0) {
            return passes ? "1" : "0";
        }
        if (settings.subject() instanceof Subject.File) {
            return Long.toString(Math.clamp(number, -CheckSettings.MOST, CheckSettings.MOST) * weight);
        }
        return passes == weight > 0 ? Long.toString(weight) : "0";
    }

    /** Formats the state as one line, for {@link #parse}. */
    public String text() {
        return health + " " + against + " " + number + " " + Printable.line(why);
    }

    /** Empty for anything that {@link #text} would not write. */
    public static Optional<CheckState> parse(String text) {
        var match = FORM.matcher(text.strip() + " ");
        return match.matches()
                ? Optional
                        .of(new CheckState(Health.valueOf(match.group(1)), Integer.parseInt(match.group(2)),
                                Long.parseLong(match.group(3)), match.group(4).strip()))
                : Optional.empty();
    }
}
