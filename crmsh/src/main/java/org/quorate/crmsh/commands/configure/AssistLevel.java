package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.editing.SharedTemplate;
import org.quorate.language.CrmLanguage;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;

/** {@code crm assist}: builds the configuration for two common tasks. */
public final class AssistLevel implements Level {

    private final Session session;
    private final Staging staging;
    private final Runnable afterChange;

    /**
     * Works on the staged configuration.
     *
     * @param afterChange commits, unless the shell is inside {@code configure}
     */
    public AssistLevel(Session session, Staging staging, Runnable afterChange) {
        this.session = session;
        this.staging = staging;
        this.afterChange = afterChange;
    }

    @Override
    public String name() {
        return "assist";
    }

    @Override
    public List<ShellCommand> commands() {
        return staging.onLatest(List.of(
                ShellCommand.of("template", "<primitive> [<primitive> ...]", Arity.atLeast(1),
                        this::template),
                ShellCommand.of("weak-bond", "<rsc> <rsc> [<rsc> ...]", Arity.atLeast(2), this::weakBond)
                        .alias("weak_bond")));
    }

    private void template(Arguments arguments) {
        var primitives = new ArrayList<Resource.Primitive>();
        for (var id : new LinkedHashSet<>(arguments.texts())) {
            if (!(KnownNames.resource(staging.now(), id) instanceof Resource.Primitive primitive)) {
                throw Refusal.because("template: '" + id + "' is not a primitive with an agent of its own");
            }
            primitives.add(primitive);
        }
        var agents = primitives.stream().map(Resource.Primitive::agent).distinct().toList();
        if (agents.size() > 1) {
            throw Refusal.because("template: the primitives must have one agent; they have " + agents);
        }
        var id = freeId(agents.getFirst().type().replaceAll("^[^A-Za-z]|[^\\w.-]", "_") + "-template");
        apply(SharedTemplate.of(new ResourceId(id), primitives).stream()
                .<ConfigurationEdit>map(ConfigurationEdit.PutResource::new).toList(), id);
    }

    /** The resources follow an anchor that does nothing, so none of them depends on another. */
    private void weakBond(Arguments arguments) {
        arguments.texts().forEach(id -> KnownNames.resource(staging.now(), id));
        var suffix = arguments.text(0) + "-" + arguments.text(1);
        var anchor = freeId("place-dummy-" + suffix);
        var bond = freeId("place-constraint-" + suffix);
        var parsed = CrmLanguage.parse("primitive " + anchor + " ocf:quorate:Dummy op monitor interval=60s\n"
                + "colocation " + bond + " inf: ( " + String.join(" ", arguments.texts()) + " ) " + anchor,
                session.agents());
        if (!parsed.problems().isEmpty()) {
            throw Refusal.of(parsed.problems());
        }
        apply(parsed.edits(), anchor + " and " + bond);
    }

    private void apply(List<ConfigurationEdit> edits, String created) {
        staging.stageValid(edits, problem -> problem);
        afterChange.run();
        session.say("created " + created);
    }

    private String freeId(String wanted) {
        var id = wanted;
        for (int i = 0; DefinitionCommands.exists(staging.now(), id); i++) {
            id = wanted + "-" + i;
        }
        return id;
    }
}
