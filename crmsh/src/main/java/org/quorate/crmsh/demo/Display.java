package org.quorate.crmsh.demo;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** The demo's output: timestamped lines and, on a terminal, a live table. */
sealed interface Display extends AutoCloseable permits LiveDisplay, PlainDisplay, SilentDisplay {

    int WIDTH = 80;

    /** Opens the display that suits stdout. */
    static Display open(boolean isTerminal) {
        var out = new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
        return isTerminal ? new LiveDisplay(out) : new PlainDisplay(out);
    }

    /** Prints a line without a timestamp. */
    void say(String text);

    /** Prints a highlighted heading. */
    void heading(String text);

    /** Prints an event with its timestamp. */
    void event(String who, String what);

    /** Replaces the status table at the bottom of the screen. */
    void table(List<String> lines);

    @Override
    void close();

    /** Formats an event, prefixed with the seconds since the start. */
    static String stamped(long startNanos, String who, String what) {
        return String.format(Locale.ROOT, "%7.2f  %-7s %s", (System.nanoTime() - startNanos) / 1e9, who,
                what);
    }

    static String cut(String line) {
        return line.length() <= WIDTH ? line : line.substring(0, WIDTH - 1) + "…";
    }
}
