package org.quorate.crmsh.commands.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.codec.CibXml;
import org.quorate.codec.HistoryJson;
import org.quorate.codec.HistoryReplies.PastAction;
import org.quorate.codec.HistoryReplies.PastEvents;
import org.quorate.codec.HistoryReplies.PastGraph;
import org.quorate.codec.HistoryReplies.PastNodeStates;
import org.quorate.codec.Json;
import org.quorate.codec.QueryReplies.Explained;
import org.quorate.crmsh.client.ShadowCibs;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.history.HistoryText;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.crmsh.simulate.StatusOverlay;
import org.quorate.drawing.DotDrawing;
import org.quorate.drawing.PlanGraph;
import org.quorate.history.HistoryEvent;
import org.quorate.history.HistoryEvent.Kind;

/** The commands of {@code crm history} that list and show transitions. */
record PastTransitions(Session session, HistoryScope scope) {

    private static final List<String> VERBS = List.of("log", "showdot", "save", "tags");
    /** A number, a count back from the last, or the name that Pacemaker would give the input file. */
    private static final Pattern NAME = Pattern.compile("(?:pe-[a-z]+-)?(-?\\d{1,18})(?:\\.bz2)?");

    List<ShellCommand> commands() {
        return List.of(
                ShellCommand.of("transitions", "", Arity.NONE, words -> list(words, _ -> true)).withJson(),
                ShellCommand.of("peinputs", "[<number>|<from>:<to> ...] [v]", Arity.ANY, this::inputs)
                        .withJson(),
                ShellCommand.of("latest", "", Arity.NONE, this::transition).withJson(),
                ShellCommand.of("transition", "[log|showdot|save|tags] [<number>] [v] [scores] [<shadow>]",
                        Arity.ANY, this::transition).withJson());
    }

    private List<HistoryEvent> adoptions(String query) {
        return scope.events(query + "&kind=transition").stream()
                .filter(event -> event.kind() == Kind.TRANSITION).toList();
    }

    /** Finds a transition's adoption event. As in crmsh, 0 is the last transition and -1 the one before. */
    HistoryEvent named(String word) {
        var name = NAME.matcher(word);
        if (!name.matches()) {
            throw Refusal
                    .usage("'" + word + "' is not the number of a transition; see: crm history transitions");
        }
        long number = Long.parseLong(name.group(1));
        return adoptions(number > 0 ? "&transition=" + number : scope.frame()).reversed().stream()
                .skip(Math.max(0, -number)).findFirst().orElseThrow(() -> Refusal.because("no transition "
                        + (number == 0 ? "" : number + " ") + "is recorded; see: crm history transitions"));
    }

    private void list(Arguments arguments, LongPredicate isWanted) {
        if (arguments.wantsJson()) {
            session.say("transitions",
                    Json.list(
                            adoptions(scope.frame()).stream()
                                    .filter(event -> isWanted.test(event.transition())).toList(),
                            HistoryJson::json));
            return;
        }
        var events = scope.events(scope.frame() + "&kind=transition&kind=planned&kind=failure");
        var byNumber = events.stream().collect(Collectors.groupingBy(HistoryEvent::transition));
        var text = new HistoryText(TimeWords.local());
        scope.print(events.stream().filter(event -> event.kind() == Kind.GAP
                || (event.kind() == Kind.TRANSITION && isWanted.test(event.transition())))
                .map(event -> event.kind() == Kind.GAP
                        ? text.line(event)
                        : (text.line(event) + "  "
                                + tags(byNumber.getOrDefault(event.transition(), List.of())))
                                .strip()));
    }

    /** The resources that a transition acts on, and {@code error} if an action failed. */
    private static String tags(List<HistoryEvent> events) {
        return events.stream().map(event -> event.kind() == Kind.FAILURE ? "error" : event.resource())
                .filter(tag -> !tag.isEmpty()).distinct().collect(Collectors.joining(" "));
    }

    private void inputs(Arguments arguments) {
        var ranges = arguments.texts().stream().filter(word -> !word.equals("v")).map(PastTransitions::range)
                .reduce(LongPredicate::or).orElse(_ -> true);
        if (arguments.has("v") || arguments.wantsJson()) {
            list(arguments, ranges);
        } else {
            scope.print(adoptions(scope.frame()).stream().mapToLong(HistoryEvent::transition).filter(ranges)
                    .mapToObj(number -> "pe-input-" + number));
        }
    }

    private static LongPredicate range(String word) {
        var ends = word.split(":", 2);
        long first = PastQueries.number(ends[0], "a transition");
        long last = PastQueries.number(ends[ends.length - 1], "a transition");
        return number -> first <= number && number <= last;
    }

    private void transition(Arguments arguments) {
        var words = new ArrayList<>(arguments.texts());
        var verb = !words.isEmpty() && VERBS.contains(words.getFirst()) ? words.removeFirst() : "";
        var name = !words.isEmpty() && NAME.matcher(words.getFirst()).matches() ? words.removeFirst() : "0";
        var shadow = verb.equals("save") && !words.isEmpty() ? words.removeFirst() : "";
        for (var word : words) {
            if (!word.matches("v+|nograph|scores|actions|utilization")) {
                throw Refusal.usage("transition: expected a number, " + String.join(", ", VERBS)
                        + ", v or scores, got '" + word + "'");
            }
        }
        var adoption = named(name);
        if (arguments.wantsJson() && !verb.equals("save")) {
            session.say(scope.get("events?detail=1&transition=" + adoption.transition()).value());
            return;
        }
        switch (verb) {
            case "showdot" -> session.say(DotDrawing.draw(graph(adoption)).stripTrailing());
            case "save" -> save(adoption, shadow.isEmpty() ? "pe-input-" + adoption.transition() : shadow);
            case "tags" -> session.say(tags(scope.events("&transition=" + adoption.transition())));
            case "log" -> show(adoption, List.of("v"));
            default -> show(adoption, words);
        }
    }

    private void show(HistoryEvent adoption, List<String> options) {
        var query = "&transition=" + adoption.transition();
        var events = options.stream().anyMatch(word -> word.startsWith("v"))
                ? scope.get("events?detail=1" + query).as(PastEvents.class).events()
                : scope.events(query);
        scope.print(events);
        if (options.contains("scores") || options.contains("utilization")) {
            events.stream().filter(event -> event.kind() == Kind.PLANNED).map(HistoryEvent::resource)
                    .filter(id -> !id.isEmpty()).distinct().forEach(id -> scores(adoption, id));
        }
    }

    private void scores(HistoryEvent adoption, String id) {
        for (var node : scope.get("why?index=" + (adoption.index() - 1) + "&resource=" + id)
                .as(Explained.class).nodes()) {
            session.say(id + " on " + node.node() + ": score " + node.score()
                    + node.parts().stream().map(part -> "; " + part.why()).collect(Collectors.joining()));
        }
    }

    private PlanGraph graph(HistoryEvent adoption) {
        var actions = scope.get("graph?index=" + adoption.index()).as(PastGraph.class).actions();
        var ids = actions.stream().map(PastAction::action).toList();
        var boxes = new ArrayList<PlanGraph.Box>();
        var edges = new ArrayList<PlanGraph.Edge>();
        for (var action : actions) {
            int id = boxes.size();
            boxes.add(new PlanGraph.Box(id, action.text(), PlanGraph.Kind.ACTION));
            action.after().forEach(first -> edges.add(new PlanGraph.Edge(ids.indexOf(first), id)));
        }
        return new PlanGraph(boxes, edges);
    }

    /** A report of an earlier release has no node states. */
    private Element status(HistoryEvent adoption) {
        try {
            return CibXml.readElement(
                    scope.get("node-states?index=" + adoption.index()).as(PastNodeStates.class).xml()
                            .getBytes(StandardCharsets.UTF_8));
        } catch (Refusal refusal) {
            session.screen().errorLine("warning: only the configuration is "
                    + "saved: " + refusal.lines().getFirst());
            return Element.of("status");
        }
    }

    private void save(HistoryEvent adoption, String shadow) {
        var shadows = ShadowCibs.of(session.environment());
        var file = shadows.file(shadow)
                .orElseThrow(() -> Refusal.usage("'" + shadow + "' is not a name for a shadow CIB"));
        if (Files.exists(file)) {
            throw Refusal.because("the shadow CIB " + shadow + " exists; name another, or delete it first");
        }
        var configuration = ConfigurationCib
                .element(PastQueries.configuration(scope.get("cib?index=" + adoption.index())));
        var cib = StatusOverlay.withConfiguration(
                new Cib(Element.of("cib", "have-quorum", "1", "validate-with", "pacemaker-3.9")
                        .withChild(status(adoption))),
                configuration);
        try {
            shadows.write(file, CibXml.write(cib.root()));
        } catch (IOException e) {
            throw Refusal.because(file + ": cannot be written (" + e.getMessage() + ")");
        }
        session.say("transition " + adoption.transition() + " saved to shadow " + shadow + " (" + file + ")");
    }
}
