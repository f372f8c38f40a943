package org.quorate.crmsh.completion;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit.Section;

/** Computes the TAB completions for a position in a command line. */
public final class Completion {

    private static final List<String> SHOW_SET_DELETE = List.of("show", "set", "delete");

    private final Knowledge knowledge;

    public Completion(Knowledge knowledge) {
        this.knowledge = knowledge;
    }

    /** The candidates that begin with the typed text, in display order. */
    public List<CandidateWord> complete(CursorPosition position) {
        return at(resolved(position)).stream()
                .filter(candidate -> candidate.text().startsWith(position.word()))
                .filter(candidate -> !candidate.text().startsWith("_")).distinct().toList();
    }

    /** The hint to show when there is nothing to complete: the help of the parameter before an {@code =}. */
    public String note(CursorPosition position) {
        var named = resolved(position);
        return named.before().contains("primitive") && named.word().endsWith("=")
                ? new PrimitiveCompletion(knowledge).help(named)
                : "";
    }

    /** Moves the position into the level that the line names, and expands the command to its full name. */
    private CursorPosition resolved(CursorPosition position) {
        if (position.before().isEmpty()) {
            return position;
        }
        var words = new ArrayList<>(position.before());
        words.set(0, knowledge.fullName(position.level(), position.command()));
        var named = new CursorPosition(position.level(), words, position.word());
        boolean isLevel = knowledge.levels().contains(named.command())
                && (named.level().isEmpty()
                        || !knowledge.commands(named.level()).containsKey(named.command()));
        return isLevel ? resolved(named.descend()) : named;
    }

    private List<CandidateWord> at(CursorPosition position) {
        if (position.before().isEmpty()) {
            return firstWord(position.level());
        }
        if (position.command().equals("help")) {
            var topic = resolved(new CursorPosition(position.level(), position.arguments(), position.word()));
            return topic.before().isEmpty() ? firstWord(topic.level()) : List.of();
        }
        if (position.command().equals("cd")) {
            return plain(knowledge.levels());
        }
        return described(position.word().startsWith("--") ? byUsage(position) : switch (position.level()) {
            case "node" -> node(position);
            case "ra" -> new AgentCompletion(knowledge).complete(position);
            case "resource" -> resource(position);
            case "configure" -> new ConfigureCompletion(knowledge).complete(position);
            default -> byUsage(position);
        });
    }

    private List<CandidateWord> byUsage(CursorPosition position) {
        return new UsageCompletion(knowledge).complete(position);
    }

    /** Adds a line of help to resources and nodes: where a resource runs, or a node's resource count. */
    private List<CandidateWord> described(List<CandidateWord> candidates) {
        var resources = knowledge.resources();
        var help = new HashMap<String, String>();
        for (var node : knowledge.nodes()) {
            help.put(node, "node, resources: "
                    + resources.values().stream().filter(on -> on.contains(node)).count());
        }
        resources.forEach(
                (id, on) -> help.put(id, on.isEmpty() ? "not running" : "on " + String.join(" ", on)));
        return candidates.stream().map(candidate -> candidate.help().isEmpty()
                ? new CandidateWord(candidate.text(), help.getOrDefault(candidate.text(), ""))
                : candidate).toList();
    }

    private List<CandidateWord> firstWord(String level) {
        var words = new TreeMap<>(knowledge.commands(level));
        if (level.isEmpty()) {
            knowledge.levels().forEach(name -> words.putIfAbsent(name, ""));
        } else {
            words.put("up", "Goes back one level.");
        }
        words.put("help", "Explains a level or a command.");
        words.put("quit", "Leaves the shell.");
        return words.entrySet().stream().map(word -> new CandidateWord(word.getKey(), word.getValue()))
                .toList();
    }

    static List<CandidateWord> plain(Collection<String> words) {
        return words.stream().map(CandidateWord::of).toList();
    }

    /** Omits the words that are already on the line. */
    static List<CandidateWord> unused(Collection<String> words, CursorPosition position) {
        return words.stream().filter(word -> !position.before().contains(word)).map(CandidateWord::of)
                .toList();
    }

    private List<CandidateWord> node(CursorPosition position) {
        int at = position.arguments().size();
        return switch (position.command()) {
            case "standby" -> {
                var words = new ArrayList<>(unused(knowledge.nodes(), position));
                if (at > 0) {
                    words.addAll(unused(List.of("reboot", "forever"), position));
                }
                yield words;
            }
            case "online" -> unused(knowledge.nodes(), position);
            case "maintenance", "ready", "confirm-dead", "show" ->
                at == 0 ? plain(knowledge.nodes()) : List.of();
            case "attribute", "status-attr" -> switch (at) {
                case 0 -> plain(knowledge.nodes());
                case 1 -> plain(SHOW_SET_DELETE);
                case 2 -> plain(attributes(position.arguments().getFirst()));
                default -> List.of();
            };
            default -> byUsage(position);
        };
    }

    private Collection<String> attributes(String node) {
        return knowledge.configuration().nodes().stream().filter(entry -> entry.name().value().equals(node))
                .flatMap(entry -> entry.attributes().values().keySet().stream()).toList();
    }

    private List<CandidateWord> resource(CursorPosition position) {
        var resources = knowledge.resources();
        int at = position.arguments().size();
        return switch (position.command()) {
            case "start" -> unused(resources.keySet().stream()
                    .filter(id -> resources.getOrDefault(id, List.of()).isEmpty()).toList(), position);
            case "stop", "restart" -> unused(resources.keySet().stream()
                    .filter(id -> !resources.getOrDefault(id, List.of()).isEmpty()).toList(), position);
            case "status", "list", "locate", "manage", "unmanage" -> unused(resources.keySet(), position);
            case "promote", "demote" -> at == 0 ? plain(promotable()) : List.of();
            case "trace", "untrace" -> switch (at) {
                case 0 -> plain(resources.keySet());
                case 1 -> plain(List.of("start", "stop", "monitor", "promote", "demote", "probe"));
                default -> List.of();
            };
            case "move" -> switch (at) {
                case 0 -> plain(resources.keySet());
                case 1 -> plain(knowledge.nodes().stream().filter(node -> !resources
                        .getOrDefault(position.arguments().getFirst(), List.of()).contains(node)).toList());
                default -> List.of();
            };
            case "cleanup", "refresh", "why" -> switch (at) {
                case 0 -> plain(resources.keySet());
                case 1 -> plain(knowledge.nodes());
                default -> List.of();
            };
            case "clear" -> at == 0 ? plain(resources.keySet()) : List.of();
            case "maintenance" -> at == 0 ? plain(resources.keySet()) : plain(List.of("on", "off"));
            case "meta", "param" -> values(position);
            case "secret" -> switch (at) {
                case 0 -> plain(resources.keySet());
                case 1 -> plain(List.of("set", "stash", "unstash", "delete", "show", "check"));
                case 2 -> parameters(position.arguments().getFirst());
                default -> List.of();
            };
            default -> byUsage(position);
        };
    }

    private List<String> promotable() {
        return knowledge.configuration().resources().stream()
                .filter(resource -> resource instanceof Resource.Clone clone && clone.isPromotable())
                .map(resource -> resource.id().value()).toList();
    }

    private List<CandidateWord> values(CursorPosition position) {
        var arguments = position.arguments();
        return switch (arguments.size()) {
            case 0 -> plain(knowledge.resources().keySet());
            case 1 -> plain(SHOW_SET_DELETE);
            case 2 -> position.command().equals("meta")
                    ? knowledge.metaAttributes().stream()
                            .map(option -> new CandidateWord(option.name(), option.meaning())).toList()
                    : parameters(arguments.getFirst());
            case 3 -> position.command().equals("meta")
                    ? knowledge.metaAttributes().stream().filter(o -> o.name().equals(arguments.get(2)))
                            .flatMap(option -> option.values().stream()).map(CandidateWord::of).toList()
                    : List.of();
            default -> List.of();
        };
    }

    private List<CandidateWord> parameters(String resource) {
        return knowledge.configuration().primitives().stream()
                .filter(primitive -> primitive.id().value().equals(resource))
                .flatMap(primitive -> knowledge.metadata(primitive.agent().toString()).stream())
                .flatMap(metadata -> metadata.parameters().stream())
                .map(parameter -> new CandidateWord(parameter.name(), parameter.shortText())).toList();
    }

    /** Offers {@code name=}; once that is typed, offers {@code name=value} for each allowed value. */
    static List<CandidateWord> assignments(List<Knowledge.Option> options, CursorPosition position) {
        var words = new ArrayList<CandidateWord>();
        for (var option : options) {
            var head = option.name() + "=";
            boolean isTyped = position.before().stream().anyMatch(word -> word.startsWith(head));
            if (position.word().startsWith(head)) {
                option.values().forEach(value -> words.add(CandidateWord.of(head + value)));
            } else if (!isTyped) {
                words.add(new CandidateWord(head, option.meaning()));
            }
        }
        return words;
    }

    static Section section(String keyword) {
        return switch (keyword) {
            case "rsc_defaults" -> Section.RSC_DEFAULTS;
            case "op_defaults" -> Section.OP_DEFAULTS;
            default -> Section.PROPERTIES;
        };
    }
}
