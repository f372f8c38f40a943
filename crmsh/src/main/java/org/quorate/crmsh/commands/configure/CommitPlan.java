package org.quorate.crmsh.commands.configure;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.codec.ChangeReplies.Planned;
import org.quorate.codec.ChangeReplies.ResourceEffect;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.text.Durations;

/** Prints how a commit will affect running resources, and which dependent objects it will delete. */
final class CommitPlan {

    private CommitPlan() {}

    /**
     * Prints the plan, and returns whether clients of a service would notice the change. A CIB file
     * provides no plan.
     */
    static boolean tell(Session session, Workspace workspace) {
        tellDeleted(session, workspace);
        if (!(session.api().tryAsk("/v1/plan", Json.object().put("edits",
                ConfigurationJson.editsJson(workspace.edits()))) instanceof CallResult.Done(var reply))) {
            return false;
        }
        var plan = reply.as(Planned.class);
        plan.unforeseen()
                .ifPresent(why -> session.screen().errorLine("plan: not available, because " + why));
        var effects = plan.effects().orElse(List.of());
        effects.forEach(effect -> session.screen().errorLine("plan: " + effect.resource() + ": "
                + effect.steps().stream().map(step -> step.does() + " on " + step.node())
                        .collect(Collectors.joining(", "))
                + effect.interruption().map(time -> "; interrupted for about " + Durations.text(time))
                        .orElse("")));
        return plan.unforeseen().isPresent() || effects.stream().anyMatch(ResourceEffect::isNoticed);
    }

    private static void tellDeleted(Session session, Workspace workspace) {
        var named = workspace.edits().stream()
                .flatMap(edit -> edit instanceof ConfigurationEdit.Delete(var ids)
                        ? ids.stream()
                        : Stream.empty())
                .collect(Collectors.toSet());
        var also = Stream.concat(workspace.base().resources().stream().map(Resource::id),
                workspace.base().constraints().stream().map(Constraint::id))
                .filter(id -> !named.isEmpty() && !named.contains(id)
                        && workspace.now().resource(id).isEmpty()
                        && workspace.now().constraint(id).isEmpty())
                .map(ResourceId::value).toList();
        if (!also.isEmpty()) {
            session.screen().errorLine("plan: deleted with it: " + String.join(", ", also));
        }
    }
}
