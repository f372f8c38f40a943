package org.quorate.model;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A rule's condition. The package {@code rules} evaluates it for a node and an instant. */
public sealed interface Expression {

    /** {@code defined ATTRIBUTE}. */
    record Defined(String attribute) implements Expression {}

    /** {@code not_defined ATTRIBUTE}. */
    record NotDefined(String attribute) implements Expression {}

    /**
     * {@code ATTRIBUTE [TYPE:]eq VALUE}; {@code #uname} is the name of the node. An attribute that is
     * not set differs from every value and is neither less nor greater.
     */
    record Compare(String attribute, Comparison comparison, ValueType type,
            String value) implements Expression {}

    /** Several tests joined by one operator. */
    record Combined(Junction junction, List<Expression> parts) implements Expression {

        public Combined {
            parts = List.copyOf(parts);
        }
    }

    /** After an instant. */
    record After(Instant start) implements Expression {}

    /** Before an instant. */
    record Before(Instant end) implements Expression {}

    /**
     * An inclusive time range. One end may be open.
     *
     * @param duration the length of the range, by unit, if no end is given
     */
    record During(Optional<Instant> start, Optional<Instant> end,
            SortedMap<DateUnit, Integer> duration) implements Expression {

        public During {
            duration = Collections.unmodifiableSortedMap(new TreeMap<>(duration));
        }
    }

    /** A date specification. It matches while each field of the cluster's time is within its bounds. */
    record Calendar(SortedMap<DateField, Bounds> fields) implements Expression {

        public Calendar {
            fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
        }
    }

    /** Matches resources by the class, provider and type of their agent. An empty value matches any. */
    record OfAgent(String agentClass, String provider, String type) implements Expression {}

    /**
     * Matches operations by name and interval.
     *
     * @param interval how often it recurs, as written; empty for any
     */
    record OfOperation(String operation, String interval) implements Expression {}

    /** An expression that is kept as XML. The package {@code rules} evaluates it as false. */
    record Unread(OpaqueElement element) implements Expression {}

    /** The placeholder in a rule that refers to another rule. */
    Expression NOTHING = new Combined(Junction.AND, List.of());

    /** The calendar units of a duration. {@code word} is Pacemaker's name for the unit. */
    enum DateUnit {
        YEARS, MONTHS, WEEKS, DAYS, HOURS, MINUTES, SECONDS
    }

    /** The fields of a date specification. Monday is weekday 1. */
    enum DateField {
        YEARS, MONTHS, MONTHDAYS, WEEKYEARS, WEEKS, WEEKDAYS, YEARDAYS, HOURS, MINUTES, SECONDS
    }

    /** An inclusive range. An open end is stored as the largest or smallest integer. */
    record Bounds(int low, int high) {

        /** Reads {@code 5}, {@code 9-16}, {@code 5-}, {@code -10}. */
        public static Optional<Bounds> parse(String text) {
            var match = java.util.regex.Pattern.compile("(\\d{0,9})(-?)(\\d{0,9})").matcher(text.strip());
            if (!match.matches() || (match.group(1).isEmpty() && match.group(3).isEmpty())) {
                return Optional.empty();
            }
            var low = match.group(1).isEmpty() ? Integer.MIN_VALUE : Integer.parseInt(match.group(1));
            if (match.group(2).isEmpty()) {
                return Optional.of(new Bounds(low, low));
            }
            return Optional.of(new Bounds(low,
                    match.group(3).isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(match.group(3))));
        }

        public boolean hold(int value) {
            return low <= value && value <= high;
        }

        @Override
        public String toString() {
            if (low == high) {
                return Integer.toString(low);
            }
            return (low == Integer.MIN_VALUE ? "" : low) + "-" + (high == Integer.MAX_VALUE ? "" : high);
        }
    }

    /** How a value is compared. */
    enum Comparison {
        LT, GT, LTE, GTE, EQ, NE
    }

    /** The type of a comparison. DEFAULT orders two numbers numerically, and otherwise compares strings. */
    enum ValueType {
        DEFAULT, STRING, INTEGER, NUMBER, VERSION
    }

    /** How tests are joined. */
    enum Junction {
        AND, OR
    }
}
