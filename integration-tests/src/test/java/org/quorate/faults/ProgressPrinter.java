package org.quorate.faults;

/** Prints the progress of long tests. */
public final class ProgressPrinter {

    private ProgressPrinter() {}

    public static void say(String line) {
        System.out.println(line);
    }
}
