package org.quorate.crmsh.commands.ra;

import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.PrimitiveCheck;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.AgentResolver;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;

/** Checks that each primitive's agent is installed on this node and accepts the primitive's parameters. */
public final class AgentChecks {

    private final AgentKnowledge agents;

    public AgentChecks(AgentKnowledge agents) {
        this.agents = agents;
    }

    public List<Problem> problems(List<ConfigurationEdit> edits) {
        var problems = new ArrayList<Problem>();
        for (var edit : edits) {
            if (edit instanceof ConfigurationEdit.PutResource(Resource.Primitive primitive)) {
                problems.addAll(problems(primitive));
            }
        }
        return problems;
    }

    public List<Problem> problems(Resource.Primitive primitive) {
        var path = "primitive " + primitive.id();
        var missing = new AgentResolver(agents).missing(primitive.agent());
        if (!missing.isEmpty()) {
            return missing.stream().map(message -> new Problem(path, message)).toList();
        }
        return agents.metadata(primitive.agent())
                .map(metadata -> PrimitiveCheck.check(primitive, metadata).problems()).orElse(List.of());
    }
}
