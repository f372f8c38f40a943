package org.quorate.model;

import java.util.regex.Pattern;

/**
 * The id of a resource or another CIB object: an XML-like name without blanks or '='. An instance of a
 * globally unique clone has a number appended: {@code r:0}.
 */
public record ResourceId(String value) implements Comparable<ResourceId> {

    private static final int LONGEST = 127;
    private static final Pattern INSTANCE_NUMBER = Pattern.compile("0|[1-9][0-9]{0,4}");

    public ResourceId {
        if (!isKnown(value)) {
            throw new IllegalArgumentException("not an id: '" + value
                    + "' (letters, digits, '_', '.', '-', beginning with a letter or '_', at most 127)");
        }
    }

    /** Whether this is a valid object id. */
    public static boolean isValid(String value) {
        // Every action and result names one, which is too often for a pattern.
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            boolean mayBegin = (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z') || each == '_';
            if (!mayBegin && (i == 0 || !((each >= '0' && each <= '9') || each == '.' || each == '-'))) {
                return false;
            }
        }
        return !value.isEmpty() && value.length() <= LONGEST;
    }

    /** Whether this is a valid id for an object or a clone instance. */
    public static boolean isKnown(String value) {
        int colon = value.indexOf(':');
        return colon < 0
                ? isValid(value)
                : isValid(value.substring(0, colon))
                        && INSTANCE_NUMBER.matcher(value.substring(colon + 1)).matches();
    }

    public boolean isInstance() {
        return value.indexOf(':') >= 0;
    }

    public ResourceId instance(int number) {
        return new ResourceId(value + ":" + number);
    }

    /** For a clone instance, the id of the cloned resource. */
    public ResourceId resource() {
        return isInstance() ? new ResourceId(value.substring(0, value.indexOf(':'))) : this;
    }

    @Override
    public int compareTo(ResourceId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
