package org.quorate.model.options;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.membership.HostPort;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.text.IpAddress;

/** The cluster options that open the ports of the API and of the metrics on every data node. */
public final class PortOptions {

    public static final String API = "api";
    public static final String METRICS = "metrics";
    /** Further names and addresses under which clients call the API. */
    public static final String NAMES = "api-names";

    private static final int MOST_NAMES = 32;
    /** The last label has a letter, so that a mistyped address is no name. */
    private static final Pattern HOST = Pattern
            .compile("(?=.{1,253}$)(?:\\*\\.)?(?:[A-Za-z0-9-]{1,63}\\.)*+[0-9-]*+[A-Za-z][A-Za-z0-9-]*+");

    private PortOptions() {}

    /** Empty if the option is not set, or is no address. */
    public static Optional<HostPort> address(Configuration configuration, String option) {
        try {
            return written(configuration, option).map(HostPort::parse);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public static List<String> names(Configuration configuration) {
        return words(configuration).stream().filter(PortOptions::isHost).limit(MOST_NAMES).toList();
    }

    public static List<Problem> problems(Configuration configuration) {
        var addresses = Stream.of(API, METRICS)
                .flatMap(option -> written(configuration, option)
                        .filter(_ -> address(configuration, option).isEmpty())
                        .map(text -> new Problem("property " + option,
                                "'" + text + "' is not an address with a port, such as 0.0.0.0:7484"))
                        .stream());
        var words = words(configuration);
        var names = words.size() > MOST_NAMES
                ? Stream.of("has " + words.size() + " names; the limit is " + MOST_NAMES)
                : words.stream().filter(word -> !isHost(word))
                        .map(word -> "'" + word + "' is neither a host name nor an address");
        return Stream.concat(addresses, names.map(why -> new Problem("property " + NAMES, why))).toList();
    }

    private static Optional<String> written(Configuration configuration, String option) {
        return configuration.property(option).filter(text -> !text.isBlank());
    }

    private static List<String> words(Configuration configuration) {
        return written(configuration, NAMES).map(text -> List.of(text.strip().split("[\\s,]+", 0)))
                .orElse(List.of());
    }

    private static boolean isHost(String word) {
        return IpAddress.parse(word).isPresent() || HOST.matcher(word).matches();
    }
}
