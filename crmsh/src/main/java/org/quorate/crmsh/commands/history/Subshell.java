package org.quorate.crmsh.commands.history;

import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.crmsh.client.Api;

/** Runs a command in a shell of its own, so that it neither sees nor disturbs staged edits. */
public interface Subshell {

    /** Runs the words against a view of the cluster, such as one of its past. */
    void run(UnaryOperator<Api> view, List<String> words);
}
