package org.quorate.faults;

/** Prints the progress of these tests. */
final class ProgressPrinter {

    private ProgressPrinter() {}

    static void say(String line) {
        System.out.println(line);
    }
}
