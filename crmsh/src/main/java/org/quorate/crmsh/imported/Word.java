package org.quorate.crmsh.imported;

import org.quorate.model.Problem;

/** A word and its position. Lines count from 1. */
public record Word(String text, String file, int line) {

    public Problem problem(String message) {
        return new Problem(place(), message);
    }

    /** The position, formatted as {@code FILE, line 3}. */
    public String place() {
        return file + ", line " + line;
    }

    /** A different word at the same position. */
    public Word with(String other) {
        return new Word(other, file, line);
    }

    @Override
    public String toString() {
        return text;
    }
}
