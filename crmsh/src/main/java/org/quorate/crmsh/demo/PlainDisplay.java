package org.quorate.crmsh.demo;

import java.io.PrintStream;
import java.util.List;

/** The display for files and pipes. Thread-safe. */
final class PlainDisplay implements Display {

    private final PrintStream out;
    private final long start = System.nanoTime();

    PlainDisplay(PrintStream out) {
        this.out = out;
    }

    @Override
    public void say(String text) {
        write(text);
    }

    @Override
    public void heading(String text) {
        write(text);
    }

    @Override
    public void event(String who, String what) {
        write(Display.stamped(start, who, what));
    }

    /** Does nothing, because a file cannot show a live table. */
    @Override
    public void table(List<String> lines) {}

    @Override
    public void close() {
        out.flush();
    }

    private synchronized void write(String line) {
        out.println(line);
        out.flush();
    }
}
