package org.quorate.conversations;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the calls of one story as text that is the same in every run. It keeps only the orders that a
 * transition fixes:
 * <ul>
 * <li>The first probes come first.
 * <li>Calls in a row of one action of one resource are sorted by node.
 * <li>A monitor that a story makes fail appears once. Of the others, only those appear that follow the last
 * action of their instance. They come last.
 * </ul>
 * The line {@code always} has the variables that all calls share, and each call has its others. A line
 * {@code lists} has the notification lists of the calls below it that are marked with {@code +lists}.
 */
final class CallsText {

    private static final String NOTIFY = "meta_notify_";
    private static final List<String> LISTS = List.of("active", "inactive", "promoted", "master",
            "unpromoted", "slave", "demote", "stop", "start", "promote");
    private static final Comparator<RecordedCall> BY_PLACE = Comparator.comparing(RecordedCall::resource)
            .thenComparing(RecordedCall::node).thenComparing(RecordedCall::exit);

    private CallsText() {}

    static String of(List<RecordedCall> calls) {
        var ordered = ordered(calls);
        if (ordered.isEmpty()) {
            return "nothing\n";
        }
        var always = variables(ordered.getFirst());
        ordered.forEach(call -> always.entrySet().retainAll(variables(call).entrySet()));
        var text = new StringBuilder("always" + words(always) + "\n");
        var lastLists = "";
        for (var call : ordered) {
            var lists = lists(call);
            if (!lists.isEmpty() && !lists.equals(lastLists)) {
                text.append("lists").append(lists).append('\n');
                lastLists = lists;
            }
            var own = variables(call);
            own.keySet().removeAll(always.keySet());
            text.append("%s %s %s -> %s%s%s\n".formatted(call.title(), call.resource(), call.node(),
                    call.exit(), lists.isEmpty() ? "" : " +lists", words(own)));
        }
        return text.toString();
    }

    private static List<RecordedCall> ordered(List<RecordedCall> calls) {
        var probes = new ArrayList<RecordedCall>();
        var actions = new ArrayList<RecordedCall>();
        var monitors = new ArrayList<RecordedCall>();
        var acted = new ArrayList<RecordedCall>();
        for (var call : calls) {
            var hasActed = acted.stream().anyMatch(call::isOfSameInstance);
            if (call.action().equals("monitor")) {
                var list = call.isScripted() ? actions : monitors;
                if ((call.isScripted() || hasActed) && !list.contains(call)) {
                    list.add(call);
                }
                continue;
            }
            (call.action().equals("probe") && !hasActed ? probes : actions).add(call);
            if (!call.action().equals("notify")) {
                acted.add(call);
                monitors.removeIf(call::isOfSameInstance);
            }
        }
        probes.sort(BY_PLACE);
        sortRows(actions);
        monitors.sort(BY_PLACE);
        return List.of(probes, actions, monitors).stream().flatMap(List::stream).toList();
    }

    private static void sortRows(List<RecordedCall> calls) {
        int begin = 0;
        for (int end = 1; end <= calls.size(); end++) {
            if (end == calls.size() || !calls.get(end).title().equals(calls.get(begin).title())
                    || !calls.get(end).resource().equals(calls.get(begin).resource())) {
                calls.subList(begin, end).sort(BY_PLACE);
                begin = end;
            }
        }
    }

    /** All but the lists and the title. An instance's number depends on earlier timing, so it is hidden. */
    private static SortedMap<String, String> variables(RecordedCall call) {
        var variables = new TreeMap<>(call.variables());
        variables.keySet().removeIf(name -> name.matches(NOTIFY + "(type|operation|.*_resource|.*_uname)"));
        variables.replaceAll((name, value) -> name.equals("meta_clone")
                ? value.replaceAll("\\d+", "N")
                : name.equals("meta_on_node") && value.equals(call.node()) ? "NODE" : value);
        return variables;
    }

    /** The lists that are not empty. An empty list is one blank; anything else shows. */
    private static String lists(RecordedCall call) {
        if (call.variables().keySet().stream().noneMatch(name -> name.endsWith("_uname"))) {
            return "";
        }
        var text = new StringBuilder();
        for (var list : LISTS) {
            var resources = call.variables().getOrDefault(NOTIFY + list + "_resource", "unset");
            var nodes = call.variables().getOrDefault(NOTIFY + list + "_uname",
                    list.equals("inactive") ? " " : "unset");
            if (!resources.equals(" ") || !nodes.equals(" ")) {
                text.append(' ').append(list).append('=').append(instances(call, resources, nodes));
            }
        }
        for (var list : List.of("available", "all")) {
            var nodes = call.variables().getOrDefault(NOTIFY + list + "_uname", "unset");
            text.append(' ').append(list).append('=')
                    .append(split(nodes).stream().sorted().collect(Collectors.joining(",")));
        }
        return text.toString();
    }

    /** Each entry as its node. The resource is shown too unless it is a numbered instance of the caller. */
    private static String instances(RecordedCall call, String resourceList, String nodeList) {
        var resources = split(resourceList);
        var nodes = split(nodeList);
        return IntStream.range(0, Math.max(resources.size(), nodes.size())).mapToObj(at -> {
            var resource = at < resources.size() ? resources.get(at) : "";
            var node = at < nodes.size() ? nodes.get(at) : "-";
            return resource.replaceFirst(":\\d+$", ":N").equals(call.resource() + ":N")
                    ? node
                    : resource + "@" + node;
        }).sorted().collect(Collectors.joining(","));
    }

    private static List<String> split(String list) {
        return list.isBlank() ? List.of() : List.of(list.split(" ", -1));
    }

    private static String words(Map<String, String> variables) {
        return variables.entrySet().stream().map(entry -> " " + entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining());
    }
}
