package org.quorate.simulation.environment;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The trace of a run, one line per event. Lines are formatted only if the trace has a reader. */
public final class Trace {

    /** Whether the trace will be read. */
    public enum Reader {
        NOBODY, SOMEBODY
    }

    private final Agenda agenda;
    private final Reader reader;
    private final List<String> lines = new ArrayList<>();

    public Trace(Agenda agenda, Reader reader) {
        this.agenda = agenda;
        this.reader = reader;
    }

    public void add(Object who, Supplier<String> what) {
        if (reader == Reader.SOMEBODY) {
            lines.add(String.format(Locale.ROOT, "%12.6f %-4s %s", agenda.now() / 1e9, who, what.get()));
        }
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }
}
