package org.quorate.model;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes and masks secrets by their names: {@code passw*} as in crmsh, and similar names. */
public final class Secrets {

    /** Replaces a secret in output. */
    public static final String MASK = "******";

    /** The prefix of an encrypted value. Only letters, digits, '_' and '-' follow it. */
    public static final String SEALED = "sealed:";

    /** A shorter value would match unrelated words. */
    private static final int SHORTEST = 4;

    // The patterns never go back, and a name is tried only from its first character. So they take linear
    // time.
    /**
     * Matches {@code password=x} and {@code password="x y"}, in commands and in the output of
     * {@code configure show}.
     */
    private static final Pattern PAIR = Pattern
            .compile("(?<![\\w.-])([\\w.-]++)=(\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|[^\\s\"']\\S*+)");
    /** Matches {@code param web set password x}. */
    private static final Pattern SET = Pattern
            .compile("(\\sset\\s++)([\\w.-]++)(\\s++)(\"[^\"]*+\"|'[^']*+'|\\S++)");
    /** Matches {@code <nvpair id="i" name="password" value="x"/>}. */
    private static final Pattern XML = Pattern
            .compile("(<nvpair\\b(?>[^<>]*?\\bname=\")([^\"<]*+)\"(?>[^<>]*?\\bvalue=\"))([^\"]*+)");
    private static final Pattern IN_URL = Pattern.compile("://[^\\s/:@]*+:([^\\s/@]++)@");
    /** A webhook's path is its password. */
    private static final String HOOK = "(https?://[^\\s/?\"']*+[/?])([^\\s\"']++)";
    private static final Pattern RECIPIENT = Pattern.compile(HOOK);
    /** Matches {@code to https://chat/hook}, and a recipient in XML. */
    private static final Pattern TO = Pattern.compile(
            "((?:\\sto\\s++(?:\\{\\s++)?|<recipient\\b(?>[^<>]*?\\bvalue=))[\"']?)" + HOOK);
    private static final Pattern SEALED_VALUE = Pattern.compile("^([\"']?" + SEALED + ")[\\w*-]*");

    /** Parameters that the cluster reads to find or kill the processes and addresses of a resource. */
    private static final Set<String> READ_BY_CLUSTER = Set.of("ip", "ipv6addr", "pgdata", "configfile",
            "tomcat_name");

    private Secrets() {}

    /** Whether a value is encrypted so that only the cluster's nodes can read it. */
    public static boolean isSealed(String value) {
        return value.startsWith(SEALED);
    }

    /** Whether only the agent reads this parameter. */
    public static boolean isForAgentAlone(String parameter) {
        return !parameter.startsWith("pcmk_") && !parameter.contains("pid")
                && !READ_BY_CLUSTER.contains(parameter);
    }

    /** Whether the value of a parameter, an attribute or an option of this name is a secret. */
    public static boolean isSecret(String name) {
        var lower = name.toLowerCase(Locale.ROOT);
        return lower.contains("passw") || lower.contains("secret") || lower.contains("token")
                || lower.endsWith("community");
    }

    /** Masks every occurrence in the text of the secrets {@link #among} these values. */
    public static String masked(String text, Map<String, String> values) {
        return withoutAny(text, among(values));
    }

    /** The values that have secret names, and the secrets {@link #within} the others. */
    public static List<String> among(Map<String, String> values) {
        return values.entrySet().stream().flatMap(value -> isSecret(value.getKey())
                ? Stream.of(value.getValue(), value.getValue().strip())
                : within(value.getValue()).stream()).toList();
    }

    /** The secrets in a command or a URL: {@code --password=x}, and {@code scheme://user:x@host}. */
    public static List<String> within(String text) {
        var named = PAIR.matcher(text).results().filter(pair -> isSecret(pair.group(1)))
                .map(pair -> pair.group(2))
                .flatMap(value -> value.startsWith("\"") || value.startsWith("'")
                        ? Stream.of(value.substring(1, value.length() - 1))
                        : Stream.of(value, value.split("[;&|)]", 2)[0]));
        return Stream.concat(named, IN_URL.matcher(text).results().map(url -> url.group(1))).toList();
    }

    /** The secret part of an alert's recipient: the path of a URL. */
    public static Optional<String> ofRecipient(String recipient) {
        return Optional.of(RECIPIENT.matcher(recipient)).filter(Matcher::lookingAt)
                .map(url -> recipient.substring(url.start(2)));
    }

    /** Masks the longest values first, so that no rest is left of one that contains another. */
    public static String withoutAny(String text, Collection<String> values) {
        return without(text,
                values.stream().sorted(Comparator.comparingInt(String::length).reversed()).toList());
    }

    /** Masks every occurrence of these values, in their order. */
    public static String without(String text, Collection<String> values) {
        var masked = text;
        for (var value : values) {
            if (value.length() >= SHORTEST) {
                masked = masked.replace(value, MASK);
            }
        }
        return masked;
    }

    /** Masks the secret values in a command or a printed configuration. */
    public static String inText(String text) {
        var pairs = PAIR.matcher(text)
                .replaceAll(pair -> quoted(pair.group(1) + "=" + shown(pair.group(1), pair.group(2))));
        var set = SET.matcher(pairs).replaceAll(found -> quoted(found.group(1) + found.group(2)
                + found.group(3) + shown(found.group(2), found.group(4))));
        return XML.matcher(TO.matcher(set).replaceAll("$1$2" + MASK))
                .replaceAll(pair -> quoted(pair.group(1) + shown(pair.group(2), pair.group(3))));
    }

    /** A value for display. A sealed value is shown only as being sealed. */
    private static String shown(String name, String value) {
        var sealed = SEALED_VALUE.matcher(value);
        return sealed.find() ? sealed.replaceFirst("$1" + MASK) : isSecret(name) ? MASK : value;
    }

    private static String quoted(String replacement) {
        return Matcher.quoteReplacement(replacement);
    }
}
