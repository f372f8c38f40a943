package org.quorate.agent.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.agent.check.CheckSettings.Beginning;
import org.quorate.agent.check.Subject.Range;
import org.quorate.agent.check.Subject.RecordType;
import org.quorate.membership.HostPort;
import org.quorate.model.Problem;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Suggestion;

/** Parses the parameters of a check and collects all problems. */
final class CheckReader {

    private static final Duration SHORTEST = Duration.ofMillis(10);
    private static final Duration LONGEST = Duration.ofHours(1);
    private static final int MOST_IN_A_ROW = 1000;

    private static final Pattern URL = Pattern
            .compile("(?i)(https?)://(\\[[0-9a-f:.]+]|[^/:\\[\\]@?#\\s]+)(:\\d{1,5})?([/?][^\\s#]*)?");
    private static final Pattern RANGE = Pattern.compile("([1-9]\\d\\d)(?:-([1-9]\\d\\d))?");
    private static final Pattern DIGEST = Pattern.compile("(?i)|[0-9a-f]{32}|[0-9a-f]{64}");
    private static final Pattern BYTES = Pattern.compile("(?i)([0-9a-f]{2}){0,1024}");
    private static final Pattern ATTRIBUTE = Pattern.compile("[A-Za-z0-9_.-]{1,128}");
    private static final Pattern HOST = Pattern.compile("[^\\s/]{1,253}");
    private static final Pattern COMMA = Pattern.compile("[\\s,]+");
    /** A DNS name, with labels of up to 63 characters. A single dot is the root. */
    private static final Pattern NAME = Pattern.compile("(?=.{1,253}$)(\\.|([A-Za-z0-9_-]{1,63}(\\.|$))+)");

    /** A kind of check, with its specific parameters. */
    private record Kind(String word, Set<String> own, BiFunction<CheckReader, String, Subject> subject) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("dns", Set.of("query", "record"), CheckReader::dns),
            new Kind("file", Set.of(), (_, target) -> new Subject.File(target)),
            new Kind("http", Set.of("status", "digest", "server_name"), CheckReader::http),
            new Kind("interface", Set.of(), (_, target) -> new Subject.Interface(target)),
            new Kind("ping", Set.of(), CheckReader::ping),
            new Kind("process", Set.of("least"),
                    (reader, target) -> new Subject.Program(target, reader.whole("least", 1, 1, 100_000))),
            new Kind("script", Set.of("user", "pass_if_missing", "stops_keepalived"), CheckReader::script),
            new Kind("smtp", Set.of("helo"),
                    (reader, target) -> new Subject.Smtp(reader.server(target, 25),
                            reader.matching("helo", "localhost", HOST, "the name of a host"))),
            new Kind("tcp", Set.of(), (reader, target) -> new Subject.Tcp(reader.server(target, 0))),
            new Kind("udp", Set.of("payload", "require_reply"), CheckReader::udp));

    private final String resource;
    private final Map<String, String> parameters;
    private final List<Problem> problems = new ArrayList<>();

    CheckReader(String resource, Map<String, String> parameters) {
        this.resource = resource;
        this.parameters = parameters;
    }

    CheckSettings.Read read() {
        var subject = subject();
        var settings = new CheckSettings(subject,
                matching("name", resource, ATTRIBUTE, "letters, digits, and any of '_.-'"), timeout(),
                whole("rise", 1, 1, MOST_IN_A_ROW), whole("fall", 1, 1, MOST_IN_A_ROW),
                whole("weight", 0, -CheckSettings.MOST, CheckSettings.MOST),
                isTrue("init_fail") ? Beginning.FAILED : Beginning.UNDECIDED);
        return problems.isEmpty()
                ? new CheckSettings.Read.Settings(settings)
                : new CheckSettings.Read.Wrong(problems);
    }

    private Subject subject() {
        var word = text("kind", "");
        var words = KINDS.stream().map(Kind::word).toList();
        var found = KINDS.stream().filter(kind -> kind.word().equals(word)).findFirst();
        if (found.isEmpty()) {
            wrong("kind", (word.isEmpty() ? "is not set" : "'" + word + "' is unknown") + "; use one of "
                    + String.join(", ", words) + Suggestion.hint(word, words));
            return new Subject.File("");
        }
        var kind = found.get();
        var others = new TreeSet<String>();
        KINDS.forEach(other -> others.addAll(other.own()));
        others.removeAll(kind.own());
        others.retainAll(parameters.keySet());
        others.forEach(other -> wrong(other, "does not apply to a check of kind " + word));
        var target = text("target", "");
        if (target.isEmpty()) {
            wrong("target", "is not set; it names what to check");
        }
        return kind.subject().apply(this, target);
    }

    private Subject script(String target) {
        return new Subject.Script(target, text("user", ""), Arrays.stream(Subject.Habit.values())
                .filter(habit -> isTrue(habit.parameter())).collect(Collectors.toSet()));
    }

    private Subject http(String target) {
        var url = URL.matcher(target);
        boolean isUrl = url.matches();
        if (!isUrl && !target.isEmpty()) {
            wrong("target", "'" + target + "' is not a URL such as http://127.0.0.1/health");
        }
        boolean isSecure = isUrl && url.group(1).equalsIgnoreCase("https");
        var host = isUrl ? url.group(2).replaceAll("[\\[\\]]", "") : "localhost";
        var port = isUrl ? Optional.ofNullable(url.group(3)) : Optional.<String>empty();
        var path = isUrl ? Optional.ofNullable(url.group(4)).orElse("/") : "/";
        var server = server((host.contains(":") ? "[" + host + "]" : host) + port.orElse(""),
                isSecure ? 443 : 80);
        return new Subject.Http(isSecure ? Subject.Transport.TLS : Subject.Transport.PLAIN, server,
                path.startsWith("/") ? path : "/" + path,
                matching("server_name", host, HOST, "the name of a host"), ranges(),
                matching("digest", "", DIGEST, "an MD5 or SHA-256 sum in hexadecimal digits")
                        .toLowerCase(Locale.ROOT));
    }

    private List<Range> ranges() {
        var ranges = new ArrayList<Range>();
        for (var part : COMMA.split(text("status", "200-299"), -1)) {
            var range = RANGE.matcher(part);
            if (range.matches()) {
                int first = Integer.parseInt(range.group(1));
                ranges.add(new Range(first,
                        range.group(2) == null ? first : Integer.parseInt(range.group(2))));
            } else {
                wrong("status", "'" + part + "' is not a status such as 200, nor a range such as 200-299");
            }
        }
        return ranges;
    }

    private Subject dns(String target) {
        var words = Arrays.stream(RecordType.values()).map(RecordType::name).toList();
        var word = text("record", "SOA").toUpperCase(Locale.ROOT);
        if (!words.contains(word)) {
            wrong("record", "'" + word + "' is not a record type; use one of " + String.join(", ", words));
        }
        return new Subject.Dns(server(target, 53), matching("query", ".", NAME, "a name such as example.org"),
                words.contains(word) ? RecordType.valueOf(word) : RecordType.SOA);
    }

    private Subject udp(String target) {
        var reply = isTrue("require_reply") ? Subject.Reply.NEEDED : Subject.Reply.OPTIONAL;
        return new Subject.Udp(server(target, 0),
                matching("payload", "00", BYTES, "up to 1024 bytes, each of two hexadecimal digits"), reply);
    }

    private Subject ping(String target) {
        if (!target.isEmpty() && !HOST.matcher(target).matches()) {
            wrong("target", "'" + target + "' is not the name or address of a host");
        }
        return new Subject.Ping(target);
    }

    /**
     * Parses a server address.
     *
     * @param usual the default port; 0 if a port is required
     */
    private HostPort server(String target, int usual) {
        boolean hasPort = target.matches("(\\[[^\\]]*]|[^:]*):[^:]*");
        var whole = hasPort || usual == 0
                ? target
                : (target.contains(":") && !target.startsWith("[") ? "[" + target + "]" : target) + ":"
                        + usual;
        try {
            var server = HostPort.parse(whole);
            if (server.port() > 0 && HOST.matcher(server.host()).matches()
                    && (whole.startsWith("[") || !server.host().contains(":"))) {
                return server;
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        if (!target.isEmpty()) {
            wrong("target", "'" + target + "' is not a host" + (usual == 0 ? " and port" : "")
                    + " such as 127.0.0.1:" + (usual == 0 ? 3306 : usual) + " or [::1]:"
                    + (usual == 0 ? 3306 : usual));
        }
        return new HostPort("localhost", 1);
    }

    private Duration timeout() {
        var text = text("timeout", "1s");
        var timeout = Durations.parse(text).filter(
                given -> given.compareTo(SHORTEST) >= 0 && given.compareTo(LONGEST) <= 0);
        if (timeout.isEmpty()) {
            wrong("timeout",
                    "'" + text + "' is not a time from " + Durations.text(SHORTEST) + " to 1h, such as"
                            + " 500ms");
        }
        return timeout.orElse(LONGEST);
    }

    private int whole(String name, int usual, int least, int most) {
        var text = text(name, Integer.toString(usual));
        try {
            int number = Integer.parseInt(text);
            if (least <= number && number <= most) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        wrong(name, "'" + text + "' is not a number from " + least + " to " + most);
        return usual;
    }

    private boolean isTrue(String name) {
        return switch (text(name, "false").toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default -> {
                wrong(name, "'" + text(name, "") + "' is neither true nor false");
                yield false;
            }
        };
    }

    private String matching(String name, String usual, Pattern form, String what) {
        var text = text(name, usual);
        if (!form.matcher(text).matches()) {
            wrong(name, "'" + text + "' is not " + what);
        }
        return text;
    }

    private String text(String name, String usual) {
        var text = parameters.getOrDefault(name, "").strip();
        return text.isEmpty() ? usual : text;
    }

    private void wrong(String parameter, String what) {
        problems.add(new Problem(parameter, what));
    }
}
