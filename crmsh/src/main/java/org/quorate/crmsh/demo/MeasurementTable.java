package org.quorate.crmsh.demo;

import java.util.Locale;

/** Prints measurements as the rows of a Markdown table. */
record MeasurementTable(Display display) {

    void printHeader() {
        display.say("| what | median | worst | runs |");
        display.say("|---|---|---|---|");
    }

    void print(String what, Samples samples) {
        display.say(
                String.format(Locale.ROOT, "| %s | %d ms | %d ms | %d |", what, samples.median().toMillis(),
                        samples.worst().toMillis(), samples.all().size()));
    }

    void print(String what, String value) {
        display.say("| " + what + " | " + value + " | | 1 |");
    }
}
