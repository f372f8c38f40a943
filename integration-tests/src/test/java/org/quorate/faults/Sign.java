package org.quorate.faults;

import java.util.List;

/**
 * One line of a trace: the resource was running on that node at that time.
 *
 * @param born when this start of the resource began; see {@link Micros}
 */
record Sign(String node, String resource, long born, long at) {

    /** The signs in the whole lines of a text. A line that is being written has no end yet. */
    static List<Sign> read(String trace) {
        return words(trace).stream().filter(words -> words.length == 4)
                .map(words -> new Sign(words[0].intern(),
                        words[1].intern(), Long.parseLong(words[2]), Long.parseLong(words[3])))
                .toList();
    }

    /** The words of each whole line of a trace. */
    static List<String[]> words(String trace) {
        return wholeLines(trace).lines().map(line -> line.split(" ", -1)).toList();
    }

    /** A trace without the line that is being written. */
    static String wholeLines(String trace) {
        return trace.substring(0, trace.lastIndexOf('\n') + 1);
    }

    /** The same for all signs of one start. */
    Sign birth() {
        return new Sign(node, resource, born, born);
    }
}
