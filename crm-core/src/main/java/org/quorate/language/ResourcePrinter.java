package org.quorate.language;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Part;
import org.quorate.model.Resource;

/** Prints resources, line by line. */
record ResourcePrinter(AgentResolver resolver, Predicate<String> showsId) {

    /** The head line, then one line for every part. */
    List<String> lines(Resource resource) {
        return switch (resource) {
            case Resource.Primitive one -> primitive("primitive", one);
            case Resource.Template(var one) -> primitive("rsc_template", one);
            case Resource.Derived one -> body(one, one.params(), one.utilization(), one.operations())
                    .below("primitive " + one.id() + " @" + one.template());
            case Resource.Group one ->
                sets(one, one.params()).below("group " + one.id() + words(one.members()));
            case Resource.Clone one -> sets(one, one.params())
                    .below((one.form() == Resource.Clone.Form.MS ? "ms " : "clone ") + one.id()
                            + words(one.members()));
            case Resource.Bundle one -> bundle(one);
            case Resource.Tag one -> List.of("tag " + one.id() + words(one.objects()));
        };
    }

    private static String words(List<?> words) {
        return words.stream().map(Object::toString).collect(Collectors.joining(" ", " ", ""));
    }

    private List<String> primitive(String keyword, Resource.Primitive one) {
        return body(one, one.params(), one.utilization(), one.operations())
                .below(keyword + " " + one.id() + " " + resolver.shortest(one.agent()));
    }

    private Body sets(Resource resource, List<NvSet> params) {
        return new Body(resource.extras(), showsId).sets(Part.PARAMS, "params", params)
                .sets(Part.META, "meta", resource.meta());
    }

    private Body body(Resource resource, List<NvSet> params, List<NvSet> utilization,
            List<Operation> operations) {
        var lines = new ArrayList<String>();
        resource.extras().element(Part.OPERATIONS).ifPresent(around -> {
            around.attribute("id").ifPresent(id -> lines.add("operations $id=" + Words.value(id)));
            // crmsh prints two blanks here.
            around.attribute("id-ref").ifPresent(id -> lines.add("operations  $id-ref=" + Words.value(id)));
        });
        operations.forEach(operation -> lines.addAll(operation(operation)));
        return sets(resource, params).sets(Part.UTILIZATION, "utilization", utilization)
                .part(Part.OPERATIONS, lines);
    }

    private List<String> operation(Operation operation) {
        var first = operation.params();
        return new Body(operation.extras(), showsId)
                .sets(Part.PARAMS, "op_params",
                        first.equals(NvSet.of(Map.of())) ? List.of() : List.of(first))
                .sets(Part.PARAMS, "op_params", operation.further())
                .sets(Part.META, "op_meta", operation.meta())
                .below("op " + operation.name() + pairs(operation.writtenAttributes()));
    }

    private List<String> bundle(Resource.Bundle bundle) {
        var container = bundle.container();
        var layout = bundle.extras().layout();
        var engine = new ArrayList<String>();
        layout.arranged(container.engine(), container.options()).forEach((name, value) -> engine
                .add((engine.isEmpty() ? container.engine() + " " : "\t") + name + "=" + Words.value(value)));
        var body = new Body(bundle.extras(), showsId).part(container.engine(), engine);
        if (!container.network().isEmpty() || !container.ports().isEmpty()) {
            body.part("network", mappings("network" + pairs(layout.arranged("network", container.network())),
                    "port-mapping", container.ports(), layout));
        }
        if (!container.storage().isEmpty()) {
            body.part("storage", mappings("storage", "storage-mapping", container.storage(), layout));
        }
        return body.sets(Part.META, "meta", bundle.meta())
                .part("primitive", bundle.members().stream().map(member -> "primitive " + member).toList())
                .below("bundle " + bundle.id());
    }

    private List<String> mappings(String head, String keyword, List<SortedMap<String, String>> mappings,
            Layout layout) {
        var lines = new ArrayList<>(List.of(head));
        for (int i = 0; i < mappings.size(); i++) {
            lines.add("\t" + keyword + pairs(layout.arranged(keyword + i, mappings.get(i))));
        }
        return lines;
    }

    private String pairs(Map<String, String> attributes) {
        var shown = new LinkedHashMap<>(attributes);
        shown.entrySet().removeIf(pair -> pair.getKey().equals("id") && !showsId.test(pair.getValue()));
        return SetPrinter.pairs(shown);
    }
}
