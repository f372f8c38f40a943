package org.quorate.model.text;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An IPv4 or IPv6 address, as a number.
 *
 * @param width 32 or 128 bits
 */
public record IpAddress(BigInteger bits, int width) {

    private static final int IPV4 = 32;
    private static final int IPV6 = 128;
    private static final int PARTS = 8;
    private static final int HIGHEST = 255;
    private static final Pattern DOTTED = Pattern.compile("[0-9]+(\\.[0-9]+)*");
    private static final Pattern HEXADECIMAL = Pattern.compile("[0-9A-Fa-f]{1,4}");

    /** Parses an address; empty if it is invalid. {@link #problem} gives the reason. */
    public static Optional<IpAddress> parse(String text) {
        return text.contains(":") ? ipv6(text) : ipv4(text);
    }

    /** Whether the text looks like an address, valid or not: numbers separated by dots. */
    public static boolean looksLikeAddress(String text) {
        return DOTTED.matcher(text).matches() && text.contains(".");
    }

    /** Explains why a text is not an address; empty if it is one. */
    public static Optional<String> problem(String text) {
        if (parse(text).isPresent()) {
            return Optional.empty();
        }
        if (looksLikeAddress(text)) {
            var parts = List.of(text.split("\\.", -1));
            var wrong = parts.stream().filter(part -> part.length() > 3 || Integer.parseInt(part) > HIGHEST)
                    .findFirst();
            return Optional.of("'" + text + "' is not an address: " + wrong
                    .map(part -> part + " is above " + HIGHEST)
                    .orElse("it has " + parts.size() + " numbers, and an address has 4"));
        }
        return Optional.of("'" + text + "' is not an address, such as 192.0.2.10 or 2001:db8::10");
    }

    /** Whether both addresses share the first {@code prefixLength} bits. */
    public boolean isInNetworkOf(IpAddress other, int prefixLength) {
        int rest = width - prefixLength;
        return width == other.width && rest >= 0
                && bits.shiftRight(rest).equals(other.bits.shiftRight(rest));
    }

    private static Optional<IpAddress> ipv4(String text) {
        if (!DOTTED.matcher(text).matches()) {
            return Optional.empty();
        }
        var bits = BigInteger.ZERO;
        var parts = text.split("\\.", -1);
        for (var part : parts) {
            if (part.length() > 3 || Integer.parseInt(part) > HIGHEST) {
                return Optional.empty();
            }
            bits = bits.shiftLeft(8).or(BigInteger.valueOf(Integer.parseInt(part)));
        }
        return parts.length == 4 ? Optional.of(new IpAddress(bits, IPV4)) : Optional.empty();
    }

    private static Optional<IpAddress> ipv6(String text) {
        int gap = text.indexOf("::");
        var before = parts(gap < 0 ? text : text.substring(0, gap));
        var after = parts(gap < 0 ? "" : text.substring(gap + 2));
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        int missing = PARTS - before.get().size() - after.get().size();
        if (gap < 0 ? missing != 0 : missing < 1) {
            return Optional.empty();
        }
        var all = new ArrayList<>(before.get());
        for (int i = 0; i < missing; i++) {
            all.add(0);
        }
        all.addAll(after.get());
        var bits = BigInteger.ZERO;
        for (int part : all) {
            bits = bits.shiftLeft(16).or(BigInteger.valueOf(part));
        }
        return Optional.of(new IpAddress(bits, IPV6));
    }

    /**
     * Parses colon-separated groups, the last of which may be an IPv4 address. Empty if any group is invalid.
     */
    private static Optional<List<Integer>> parts(String text) {
        var numbers = new ArrayList<Integer>();
        var words = text.isEmpty() ? new String[0] : text.split(":", -1);
        for (int i = 0; i < words.length; i++) {
            var dotted = i == words.length - 1 ? ipv4(words[i]) : Optional.<IpAddress>empty();
            if (dotted.isPresent()) {
                int bits = dotted.get().bits().intValue();
                numbers.add(bits >>> 16);
                numbers.add(bits & 0xffff);
            } else if (HEXADECIMAL.matcher(words[i]).matches()) {
                numbers.add(Integer.parseInt(words[i], 16));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(numbers);
    }
}
