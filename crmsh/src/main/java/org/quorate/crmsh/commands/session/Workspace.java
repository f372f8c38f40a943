package org.quorate.crmsh.commands.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.codec.ChangeReplies.Version;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.editing.Merge;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.NodeEntry;
import org.quorate.model.Problem;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.Difference;
import org.quorate.model.edit.EditResult;

/**
 * Staged edits, and the version of the configuration they were made against. A commit merges with what others
 * committed meanwhile, and is refused if they changed the same object.
 */
public final class Workspace {

    private static final int CONFLICT = 409;
    private static final int TRIES = 5;
    private static final int MESSAGE_CHARACTERS = 200;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Session session;
    private final List<ConfigurationEdit> edits = new ArrayList<>();
    /** The commands that staged the edits. */
    private final Set<String> typed = new LinkedHashSet<>();
    private Versioned base;
    private Configuration now;

    private Workspace(Session session, Versioned base) {
        this.session = session;
        this.base = base;
        this.now = base.configuration();
    }

    /** A configuration and its version. */
    public record Versioned(long version, Configuration configuration) {}

    public static Versioned read(Session session) {
        var cib = session.get("/v1/cib");
        return new Versioned(cib.as(Version.class).version(),
                ConfigurationJson.ofReply(cib));
    }

    public static Workspace open(Session session) {
        return new Workspace(session, read(session));
    }

    public Configuration now() {
        return now;
    }

    public Configuration base() {
        return base.configuration();
    }

    public boolean isChanged() {
        return !edits.isEmpty();
    }

    public List<ConfigurationEdit> edits() {
        return List.copyOf(edits);
    }

    public static Configuration edited(EditResult result) {
        return switch (result) {
            case EditResult.Edited(var changed) -> changed;
            case EditResult.Impossible(var problems) -> throw Refusal.of(problems);
        };
    }

    /** The configuration as it would be after more edits. */
    public Configuration after(List<ConfigurationEdit> more) {
        return edited(ConfigurationEdits.apply(now, more));
    }

    /** Like {@link Difference}, but also covers added and removed nodes in a {@code CIB_file}. */
    public List<ConfigurationEdit> difference(Configuration from, Configuration to) {
        return session.place().cib().isPresent() && !nodeNames(from).equals(nodeNames(to))
                ? List.of(new ConfigurationEdit.Replace(to))
                : Difference.between(from, to);
    }

    private static Set<NodeName> nodeNames(Configuration configuration) {
        return configuration.nodes().stream().map(NodeEntry::name).collect(Collectors.toSet());
    }

    /** Adds edits, all or none. */
    public void stage(List<ConfigurationEdit> more) {
        now = after(more);
        edits.addAll(more);
        typed.add(session.message());
    }

    /** The default commit message. */
    public String message() {
        var all = String.join("; ", typed);
        if (typed.size() == 1 || all.length() <= MESSAGE_CHARACTERS) {
            return all;
        }
        return typed.iterator().next() + " (and " + (typed.size() - 1) + " more)";
    }

    /**
     * Commits, and prints the cluster's warnings.
     *
     * @param isForced whether the operator accepts the risks that the cluster names
     */
    public void commit(boolean isForced, String message) {
        for (int i = 0; i < TRIES; i++) {
            if (!isChanged()) {
                // Somebody else committed the same change.
                return;
            }
            var reply = session.api().tryPost("/v1/edit", Json.object().put("baseVersion", base.version())
                    .put("message", message).putUnlessEmpty("force", Json.of(isForced))
                    .put("edits", ConfigurationJson.editsJson(edits)), LIMIT);
            if (!(reply instanceof CallResult.Refused refused && refused.status() == CONFLICT
                    && mergeLatest())) {
                session.committed(session.api().accept(reply));
                return;
            }
        }
        throw Refusal.because("the configuration changes too fast; nothing was committed after " + TRIES
                + " tries");
    }

    /** Merges other users' commits; returns false if there are none. Refuses on a conflict. */
    public boolean mergeLatest() {
        var latest = read(session);
        if (latest.version() == base.version()) {
            return false;
        }
        var merged = Merge.of(base(), now, latest.configuration());
        if (!merged.conflicts().isEmpty()) {
            var advice = "was changed by someone else meanwhile (version " + latest.version()
                    + "); nothing was committed. At the configure prompt, 'refresh keep' puts your changes on"
                    + " top of theirs and 'diff' shows what you would overwrite";
            throw Refusal.of(merged.conflicts().stream().map(what -> new Problem(what, advice)).toList());
        }
        rebase(latest, merged.configuration());
        return true;
    }

    /**
     * Merges other users' commits, letting the staged version win. Returns the conflicting objects' names.
     */
    public List<String> overrideLatest() {
        var latest = read(session);
        var merged = Merge.of(base(), now, latest.configuration());
        rebase(latest, merged.configuration());
        return merged.conflicts();
    }

    private void rebase(Versioned latest, Configuration merged) {
        base = latest;
        now = merged;
        // Keep the edits as typed if possible: the plan distinguishes explicit from cascading deletions.
        if (!ConfigurationEdits.apply(base(), edits).equals(new EditResult.Edited(merged))) {
            edits.clear();
            edits.addAll(difference(base(), merged));
        }
    }

    /** The result of replacing a whole configuration. Nodes that the new one does not name stay. */
    public static Configuration replacing(Configuration before, Configuration wanted) {
        var nodes = new ArrayList<NodeEntry>(wanted.nodes());
        before.nodes().stream().filter(node -> wanted.node(node.name()).isEmpty()).forEach(nodes::add);
        return wanted.withNodes(nodes).withExtras(before.extras().withElements(wanted.extras().elements()));
    }
}
