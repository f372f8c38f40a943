package org.quorate.model;

/** The limits of new input (docs/reference/limits.md). Logs and snapshots replay whatever they hold. */
public final class Limits {

    /**
     * Characters of a value. Linux allows an agent's variable 128 KiB, and a character takes up to 3 bytes.
     */
    public static final int VALUE = 40_000;
    /** Characters of all parameters and attributes of one resource. They must fit an agent's environment. */
    public static final int RESOURCE = 256_000;
    /** Characters of the name of a parameter or an attribute. */
    public static final int NAME = 1_000;
    /** Characters of a transient attribute. */
    public static final int ATTRIBUTE = 8_000;
    /** Characters of all transient attributes of a node. */
    public static final int ATTRIBUTES = 1_000_000;
    /** Characters kept of a commit message. */
    public static final int MESSAGE = 2_000;
    /** Characters kept of the name of the program that commits. */
    public static final int CLIENT = 200;

    /** Levels of parentheses in a rule. */
    public static final int NESTING = 32;
    /** Bytes of a file, unpacked: ten times the CIB of the largest clusters. */
    public static final int FILE = 100_000_000;
    /** Words of one statement. */
    public static final int WORDS = 20_000;
    /** Errors after which a file is not read further. */
    public static final int ERRORS = 100;
    public static final int RESOURCES = 10_000;
    public static final int CONSTRAINTS = 30_000;

    private Limits() {}

    /** The usual end of a refusal. */
    public static String exceeded(long has, String unit, int limit) {
        return "has " + has + " " + unit + "; the limit is " + limit;
    }

    /** The beginning of a text that may be too long. */
    public static String shortened(String text, int limit) {
        return text.length() <= limit
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(limit - 1)) ? limit - 1 : limit)
                        + "...";
    }
}
