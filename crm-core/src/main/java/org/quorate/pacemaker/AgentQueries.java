package org.quorate.pacemaker;

import java.util.List;
import org.quorate.agent.AgentCatalog;
import org.quorate.model.AgentName;
import org.quorate.model.text.OptionParser.Given;

/** The options of {@code crm_resource} that ask about this node's agents. */
final class AgentQueries {

    static final List<String> OPTIONS = List.of("list-standards", "list-ocf-providers", "list-agents",
            "list-ocf-alternatives", "show-metadata");

    private AgentQueries() {}

    static ToolStep run(String what, Given given, AgentCatalog catalog) {
        if (what.equals("show-metadata")) {
            var name = given.needed(what);
            return MetadataXml.ofAgent(AgentName.parse(name).orElseThrow(() -> new Refused(CrmExit.USAGE,
                    "'" + name + "' is not an agent such as ocf:heartbeat:IPaddr2")), catalog);
        }
        var agents = catalog.agents().stream();
        var names = switch (what) {
            case "list-standards" -> agents.map(AgentName::standard);
            case "list-ocf-providers" -> agents.filter(AgentName::isOcf).map(AgentName::provider);
            case "list-ocf-alternatives" -> agents
                    .filter(agent -> agent.isOcf() && agent.type().equals(given.needed(what)))
                    .map(AgentName::provider);
            default -> agents.filter(agent -> agent.toString().startsWith(given.needed(what) + ":"))
                    .map(AgentName::type);
        };
        var lines = names.distinct().toList();
        if (lines.isEmpty()) {
            throw new Refused(CrmExit.NO_SUCH, "nothing is installed that matches");
        }
        return ToolStep.Says.lines(lines);
    }
}
