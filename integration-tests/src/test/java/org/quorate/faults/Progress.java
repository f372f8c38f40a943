package org.quorate.faults;

/** Prints the progress of these tests. */
final class Progress {

    private Progress() {}

    static void say(String line) {
        System.out.println(line);
    }
}
