package org.quorate.codec;

import java.util.Comparator;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.model.AlertValue;
import org.quorate.model.Secrets;

/**
 * Hides secrets in a report, or in a reply. It recognizes them by name, and also hides their values wherever
 * else they occur.
 */
public final class Redaction {

    /** The JSON objects whose keys are user-defined names. */
    private static final Set<String> PAIRS = Set.of("values", "attributes", "transient", "options");
    /** The fields that hold free text. Ids and keywords stay as they are, so the JSON stays readable. */
    private static final Set<String> PROSE = Set.of("text", "output", "message", "why", "notes", "blocked",
            "comments", "says", "lines", "xml", "cib", "diff", "label");
    private static final Pattern PAIR = Pattern
            .compile(
                    "(?<![\\w.-])(?:set +([\\w.-]+) +|([\\w.-]+)=)"
                            + "(\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'[^'\\n]*'|\\S+)");
    private static final Pattern LOGIN = Pattern.compile("(://[^\\s:/@]*:)[^\\s/@]+@");

    /** How many levels of values within values are searched. */
    private static final int NESTING = 4;

    private final Predicate<String> isSecret;
    /** Longest first, so that a secret that contains another is hidden whole. */
    private final Set<String> values = new TreeSet<>(
            Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /** @param isAlsoSecret which names are secret besides the usual ones */
    public Redaction(Predicate<String> isAlsoSecret) {
        isSecret = isAlsoSecret.or(Secrets::isSecret);
    }

    /** Remembers the secret values in a document. Call it for all documents before any is written. */
    public void learn(Json document) {
        var _ = of(document);
    }

    public Json of(Json document) {
        return hidden("", document);
    }

    public String of(String text) {
        var unnamed = Secrets.without(text, values);
        // Every pattern needs one of these, and most texts of a report have none.
        if (!unnamed.contains("=") && !unnamed.contains("set") && !unnamed.contains("://")) {
            return unnamed;
        }
        var named = pairs(unnamed, NESTING);
        return LOGIN.matcher(Secrets.inText(named)).replaceAll("$1" + Secrets.MASK + "@");
    }

    /** A value can hold pairs itself, as in {@code opts="--user=root --password=x"}. */
    private String pairs(String text, int levels) {
        return levels == 0 ? text : PAIR.matcher(text).replaceAll(pair -> {
            var name = pair.group(1) == null ? pair.group(2) : pair.group(1);
            var head = pair.group().substring(0, pair.start(3) - pair.start());
            return Matcher.quoteReplacement(
                    head + (isSecret.test(name) ? Secrets.MASK : inside(pair.group(3), levels - 1)));
        });
    }

    private String inside(String value, int levels) {
        var quote = value.substring(0, 1);
        return value.length() > 1 && "\"'".contains(quote) && value.endsWith(quote)
                ? quote + pairs(value.substring(1, value.length() - 1), levels) + quote
                : pairs(value, levels);
    }

    private Json hidden(String field, Json value) {
        if (value instanceof Json.Arr(var items)) {
            return Json.list(items, item -> hidden(field, item));
        }
        if (!(value instanceof Json.Obj(var fields))) {
            return value instanceof Json.Text(var text) && PROSE.contains(field)
                    ? Json.text(of(text))
                    : value;
        }
        var result = Json.object();
        boolean isRecipient = Json.text(AlertValue.RECIPIENT).equals(fields.get("element"));
        fields.forEach((name, inner) -> {
            // An nvpair that is kept as XML stores its name in a sibling field.
            var key = name.equals("value") && fields.get("name") instanceof Json.Text(var own) ? own : name;
            result.put(name, PAIRS.contains(field) && inner instanceof Json.Text(var text)
                    ? Json.text(value(key, text))
                    : hidden(name, isRecipient && name.equals("attributes") ? recipient(inner) : inner));
        });
        return result.done();
    }

    private Json recipient(Json attributes) {
        var texts = new TreeMap<>(JsonAt.root(attributes).object().fields());
        if (texts.get("value") instanceof Json.Text(var url)) {
            Secrets.ofRecipient(url).ifPresent(path -> texts.put("value",
                    Json.text(url.substring(0, url.length() - path.length()) + Secrets.MASK)));
        }
        var result = Json.object();
        texts.forEach(result::put);
        return result.done();
    }

    private String value(String name, String value) {
        if (!isSecret.test(name) && !Secrets.isSealed(value)) {
            return of(value);
        }
        values.add(value);
        return Secrets.MASK;
    }
}
