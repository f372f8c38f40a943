package org.quorate.policy.play;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.quorate.cib.Element;
import org.quorate.model.text.Numbers;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;

/** The mutable status of one node during a simulation. */
final class NodeTrace {

    private final Instant now;
    private Element state;
    /** The histories by resource name. */
    private final SequencedMap<String, Element> resources = new LinkedHashMap<>();
    private final Predicate<String> isKnown;

    /** @param isKnown whether a name is the id or history name of any resource */
    NodeTrace(Element state, Instant now, Predicate<String> isKnown) {
        this.state = state;
        this.now = now;
        this.isKnown = isKnown;
        histories(state).forEach(resource -> resources.put(resource.id(), resource));
    }

    private static List<Element> histories(Element state) {
        return state.child("lrm").flatMap(lrm -> lrm.child("lrm_resources"))
                .map(all -> all.children("lrm_resource")).orElse(List.of());
    }

    Instant now() {
        return now;
    }

    void goOffline() {
        resources.clear();
        state = state.with("in_ccm", "false").with("crmd", "offline").with("join", "down")
                .with("expected", "down")
                .withChildren(state.children().stream()
                        .filter(child -> !child.is("lrm") && !child.is("transient_attributes")).toList());
    }

    void set(String attribute, String value) {
        state = state.with(attribute, value);
    }

    /** A transient attribute. */
    Optional<String> attribute(String name) {
        return pairs().stream().filter(pair -> pair.attribute("name", "").equals(name)).findFirst()
                .flatMap(pair -> pair.attribute("value"));
    }

    /** Sets a transient attribute. */
    void attribute(String name, String value) {
        var pairs = new ArrayList<>(pairs());
        pairs.removeIf(pair -> pair.attribute("name", "").equals(name));
        pairs.add(Element.of("nvpair", "id", "status-" + state.id() + "-" + name, "name", name, "value",
                value));
        var children = new ArrayList<>(
                state.children().stream().filter(child -> !child.is("transient_attributes")).toList());
        children.add(Element.of("transient_attributes", "id", state.id()).withChildren(List.of(
                Element.of("instance_attributes", "id", "status-" + state.id()).withChildren(pairs))));
        state = state.withChildren(children);
    }

    private List<Element> pairs() {
        return state.child("transient_attributes").flatMap(all -> all.child("instance_attributes"))
                .map(set -> set.children("nvpair")).orElse(List.of());
    }

    void record(Primitive primitive, InjectedResult result) {
        var name = historyName(primitive);
        var resource = resources.computeIfAbsent(name, _ -> newHistory(name, primitive));
        var entry = result.entry(name, nextCall(resource))
                .with("last-rc-change", Long.toString(now.getEpochSecond()));
        var entries = new ArrayList<>(resource.children());
        entries.removeIf(old -> old.id().equals(entry.id()));
        entries.add(entry);
        resources.put(name, resource.withChildren(entries));
    }

    /**
     * The resource's name in this node's history. Older histories number the instances of anonymous clones.
     * Such a name is kept if it is the only one. A removed resource keeps its name.
     */
    private String historyName(Primitive primitive) {
        if (primitive.is(ScheduledResource.Flag.UNIQUE) || primitive.parent().isEmpty()) {
            return primitive.historyName();
        }
        var own = primitive.historyName();
        if (primitive.is(ScheduledResource.Flag.REMOVED) && !own.equals(primitive.id())) {
            return own;
        }
        var plain = ScheduledResource.withoutNumber(primitive.id());
        var numbered = own.equals(plain) ? primitive.id() : own;
        return !isKnown.test(plain) && isKnown.test(numbered) && resources.containsKey(numbered)
                ? numbered
                : plain;
    }

    private static Element newHistory(String name, Primitive primitive) {
        var history = Element.of("lrm_resource", "id", name, "class", primitive.agentClass(), "type",
                primitive.agentType());
        return primitive.provider().isEmpty() ? history : history.with("provider", primitive.provider());
    }

    private static int nextCall(Element resource) {
        var last = 0;
        for (var entry : resource.children()) {
            var call = entry.attribute("call-id", "0");
            if (Numbers.isWhole(call, 9)) {
                last = Math.max(last, Integer.parseInt(call));
            }
        }
        return 1 + last;
    }

    Element written() {
        if (resources.isEmpty()) {
            return state;
        }
        var children = new ArrayList<>(
                state.children().stream().filter(child -> !child.is("lrm")).toList());
        var lrm = state.child("lrm").orElseGet(() -> Element.of("lrm", "id", state.id()));
        var others = lrm.children().stream().filter(child -> !child.is("lrm_resources")).toList();
        var written = new ArrayList<>(others);
        written.add(Element.of("lrm_resources").withChildren(List.copyOf(resources.values())));
        children.add(lrm.withChildren(written));
        return state.withChildren(children);
    }
}
