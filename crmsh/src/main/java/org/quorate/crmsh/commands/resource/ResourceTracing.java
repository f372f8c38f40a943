package org.quorate.crmsh.commands.resource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.text.Durations;

/**
 * {@code resource trace} and {@code untrace}. Agents built on ocf-shellfuncs write a trace for each operation
 * that has {@code trace_ra=1}. Because that is an operation parameter, setting it restarts no resource.
 */
final class ResourceTracing {

    private static final String TRACE = "trace_ra";
    private static final String FOLDER = "trace_dir";
    private static final String USUAL_FOLDER = "/var/lib/heartbeat/trace_ra";
    /** The operations that run even if they are not configured. */
    private static final List<String> IMPLICIT = List.of("start", "stop");

    private final Session session;

    ResourceTracing(Session session) {
        this.session = session;
    }

    void trace(Arguments arguments) {
        var words = new ArrayList<>(arguments.texts().subList(1, arguments.size()));
        var folder = !words.isEmpty() && words.getLast().startsWith("/") ? words.removeLast() : USUAL_FOLDER;
        var primitive = primitive(arguments.text(0));
        if (primitive.agent().isOcf() && primitive.agent().provider().equals("quorate")) {
            throw Refusal
                    .because(
                            "agents ocf:quorate:* write no traces; for the "
                                    + "output of a failure, see: crm resource why "
                                    + primitive.id());
        }
        var wanted = wanted(primitive, words);
        var operations = new ArrayList<>(primitive.operations());
        for (var key : wanted) {
            var operation = operations.stream().filter(each -> each.key().equals(key)).findFirst()
                    .orElseGet(() -> added(key));
            // A changed operation goes to the end, as in crmsh.
            operations.remove(operation);
            operations.add(with(operation, operation.params().with(TRACE, "1").with(FOLDER, folder)));
        }
        commit(primitive, operations);
        session.screen().errorLine(
                String.join(", ", wanted) + " of " + primitive.id() + " is traced, on each node in "
                        + folder + "/" + primitive.agent().type()
                        + "; end it with: crm resource untrace " + primitive.id());
    }

    void untrace(Arguments arguments) {
        var words = arguments.texts().subList(1, arguments.size());
        var primitive = primitive(arguments.text(0));
        var wanted = words.isEmpty()
                ? Set.copyOf(primitive.operations().stream().map(Operation::key).toList())
                : wanted(primitive, words);
        var traced = primitive.operations().stream()
                .filter(each -> wanted.contains(each.key()) && each.params().values().containsKey(TRACE))
                .toList();
        var operations = new ArrayList<>(primitive.operations());
        operations.removeAll(traced);
        traced.stream().map(each -> with(each, each.params().without(TRACE).without(FOLDER)))
                .filter(each -> !isEmpty(each)).forEach(operations::add);
        if (traced.isEmpty()) {
            throw Refusal.because("nothing of " + primitive.id() + " is traced");
        }
        commit(primitive, operations);
    }

    private void commit(Resource.Primitive primitive, List<Operation> operations) {
        session.edit(List.of(new ConfigurationEdit.PutResource(primitive.withOperations(operations))));
        session.waitIfAsked();
    }

    private Resource.Primitive primitive(String id) {
        return KnownNames.primitive(Workspace.read(session).configuration(), id);
    }

    /** The keys of the operations that the arguments select: all, by name, or by name and interval. */
    private static Set<String> wanted(Resource.Primitive primitive, List<String> words) {
        var wanted = new LinkedHashSet<String>();
        if (words.isEmpty()) {
            IMPLICIT.forEach(name -> wanted.add(Operation.key(name, Duration.ZERO)));
            primitive.operations().forEach(operation -> wanted.add(operation.key()));
            return Collections.unmodifiableSet(wanted);
        }
        boolean isProbe = words.getFirst().equals("probe");
        var name = isProbe ? "monitor" : words.getFirst();
        if (words.size() > 1 || isProbe) {
            var interval = isProbe ? Duration.ZERO : interval(words.get(1));
            return Set.of(Operation.key(name, interval));
        }
        primitive.operations().stream().filter(operation -> operation.name().equals(name))
                .forEach(operation -> wanted.add(operation.key()));
        if (wanted.isEmpty()) {
            wanted.add(Operation.key(name, Duration.ZERO));
        }
        return Collections.unmodifiableSet(wanted);
    }

    static Duration interval(String word) {
        return Durations.parse(word)
                .orElseThrow(() -> Refusal.usage("'" + word + "' is not an interval, such as 10s"));
    }

    private static Operation added(String key) {
        int end = key.lastIndexOf('_');
        var attributes = new TreeMap<String, String>();
        attributes.put("interval", key.endsWith("_0") ? "0" : key.substring(end + 1) + "ms");
        return new Operation(key.substring(0, end), attributes, NvSet.of(new TreeMap<>()));
    }

    private static Operation with(Operation operation, NvSet params) {
        return new Operation(operation.name(), operation.attributes(), params, operation.further(),
                operation.meta(), operation.extras());
    }

    /** Whether the operation was added only to be traced. */
    private static boolean isEmpty(Operation operation) {
        return operation.equals(added(operation.key()));
    }
}
