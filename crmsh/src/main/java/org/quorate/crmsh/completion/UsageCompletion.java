package org.quorate.crmsh.completion;

import java.util.Collection;
import java.util.List;
import org.quorate.model.AgentName;

/** Completes a command that has no rules of its own, using its usage line in the manual. */
final class UsageCompletion {

    private final Knowledge knowledge;

    UsageCompletion(Knowledge knowledge) {
        this.knowledge = knowledge;
    }

    List<CandidateWord> complete(CursorPosition position) {
        var usage = knowledge.usage(position.level(), position.command());
        return Completion.unused(Usage.next(usage, position.arguments()).stream()
                .flatMap(expected -> words(expected, position).stream()).toList(), position);
    }

    private Collection<String> words(String expected, CursorPosition position) {
        return switch (expected) {
            case "<rsc>", "<resource>" -> knowledge.resources().keySet();
            case "<node>" -> knowledge.nodes();
            case "<id>", "<object>" -> new ConfigureCompletion(knowledge).objects();
            case "<cib>", "<shadow>" -> knowledge.shadows();
            case "<agent>" -> knowledge.agents().stream().map(AgentName::toString).toList();
            case "<file>", "<dir>", "<dest>", "<haresources>", "<ha.cf>" -> knowledge.files(position.word());
            default -> expected.matches("[-\\w]+") ? List.of(expected) : List.of();
        };
    }
}
