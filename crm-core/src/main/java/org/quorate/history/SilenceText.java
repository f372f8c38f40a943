package org.quorate.history;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.membership.NodeName;

/** The reason in the log for the loss of a silent node. It is the only record of when the silence began. */
public final class SilenceText {

    private static final String BEGINNING = "not heard for ";
    private static final Pattern LENGTH = Pattern.compile(BEGINNING + "(\\d{1,12}) ms ");

    private SilenceText() {}

    /** The reason, from how long each voter has not heard the node. */
    public static String of(SortedMap<NodeName, Duration> silentFor) {
        return BEGINNING + Collections.min(silentFor.values()).toMillis() + " ms by " + silentFor.keySet()
                .stream().map(NodeName::value).sorted().collect(Collectors.joining(" and "));
    }

    /**
     * Empty for any other reason.
     *
     * @param most the time since the node joined; a voter that has not heard it since counts from its own
     *     start
     */
    static Optional<Duration> length(String why, Duration most) {
        var words = LENGTH.matcher(why);
        return words.lookingAt()
                ? Optional.of(Duration.ofMillis(Math.min(Long.parseLong(words.group(1)), most.toMillis())))
                : Optional.empty();
    }
}
