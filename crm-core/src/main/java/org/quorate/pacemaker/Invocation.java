package org.quorate.pacemaker;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A call of a command.
 *
 * @param command its name, without a folder
 * @param environment the caller's variables that these commands use
 * @param files the text of the files that the command has asked for, by path
 */
public record Invocation(String command, List<String> arguments, SortedMap<String, String> environment,
        SortedMap<String, String> files) {

    /** The path that means the caller's standard input. */
    public static final String INPUT = "-";

    public Invocation {
        arguments = List.copyOf(arguments);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
        files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
    }

    /** The value of an environment variable, unless it is unset or empty. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }
}
