package org.quorate.crmsh.commands;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.model.text.Suggestion;

/** The stack of levels that the shell has entered. Each level is created on first use and then reused. */
final class LevelPath {

    private final RootLevel root;
    private final Map<String, Level> visited = new HashMap<>();
    private final ArrayDeque<Level> path = new ArrayDeque<>();

    LevelPath(RootLevel root) {
        this.root = root;
        path.push(root);
    }

    Level current() {
        return path.element();
    }

    boolean isBelowRoot() {
        return path.size() > 1;
    }

    boolean contains(String name) {
        return path.stream().anyMatch(level -> level.name().equals(name));
    }

    Level level(String name) {
        // Not computeIfAbsent: making one level may ask for another.
        var level = visited.get(name);
        if (level == null) {
            level = root.makeLevel(name);
            visited.put(name, level);
        }
        return level;
    }

    void enter(Level other) {
        path.push(other);
    }

    /** Runs one command in another level and returns to the current one. */
    void visit(Level other, Runnable command) {
        path.push(other);
        int depth = path.size();
        try {
            command.run();
        } finally {
            // The command may have changed the level itself, as in "configure cib" or "node up".
            if (path.size() == depth && current().equals(other)) {
                path.pop();
            }
        }
        if (!path.contains(other)) {
            other.finish();
        }
    }

    void cd(String target) {
        if (target.startsWith("/") && !upToRoot()) {
            return;
        }
        for (var step : target.split("/", -1)) {
            if (step.equals("..")) {
                if (isBelowRoot() && !up()) {
                    return;
                }
            } else if (!step.isEmpty() && !step.equals(".")) {
                if (!(Names.match(step, RootLevel.LEVELS) instanceof Names.Match.One(var name))) {
                    throw Refusal.usage("there is no level '" + step + "' here"
                            + Suggestion.hint(step, RootLevel.LEVELS));
                }
                path.push(level(name));
            }
        }
    }

    /** Leaves all levels. Returns false if the user chose to stay in one. */
    boolean upToRoot() {
        while (up()) {
            // One level at a time.
        }
        return !isBelowRoot();
    }

    /** Leaves the current level. Returns false at the root, or if the user chose to stay. */
    boolean up() {
        if (!isBelowRoot() || !current().leave()) {
            return false;
        }
        path.pop();
        return true;
    }
}
