package org.quorate.crmsh.completion;

import java.util.List;
import org.quorate.model.AgentName;

/** Completes the arguments of {@code ra}: classes, providers, agents and their parameters. */
final class AgentCompletion {

    private final Knowledge knowledge;

    AgentCompletion(Knowledge knowledge) {
        this.knowledge = knowledge;
    }

    List<CandidateWord> complete(CursorPosition position) {
        var before = position.arguments();
        return switch (position.command()) {
            case "list" -> switch (before.size()) {
                case 0 -> Completion.plain(classes());
                case 1 -> Completion.plain(knowledge.agents().stream()
                        .filter(agent -> agent.standard().equals(before.getFirst()))
                        .map(AgentName::provider).filter(provider -> !provider.isEmpty()).distinct()
                        .toList());
                default -> List.of();
            };
            case "info", "meta" -> before.isEmpty() ? agents(position) : List.of();
            case "validate", "test" -> before.isEmpty() ? agents(position) : parameters(position);
            case "providers" -> before.isEmpty() ? types("ocf") : List.of();
            case "lsb-check" -> before.isEmpty() ? types("lsb") : List.of();
            default -> List.of();
        };
    }

    private List<String> classes() {
        return knowledge.agents().stream().map(AgentName::standard).distinct().toList();
    }

    private List<CandidateWord> agents(CursorPosition position) {
        return new PrimitiveCompletion(knowledge).agents(position.word());
    }

    private List<CandidateWord> types(String standard) {
        return Completion.plain(knowledge.agents().stream().filter(agent -> agent.standard().equals(standard))
                .map(AgentName::type).distinct().toList());
    }

    private List<CandidateWord> parameters(CursorPosition position) {
        return Completion.assignments(knowledge.metadata(position.arguments().getFirst())
                .map(PrimitiveCompletion::parameters).orElse(List.of()), position);
    }
}
