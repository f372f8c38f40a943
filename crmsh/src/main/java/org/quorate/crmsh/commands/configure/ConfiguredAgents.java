package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.agent.AgentAction;
import org.quorate.crmsh.commands.ra.AdvisingAgents;
import org.quorate.crmsh.commands.ra.AgentTrials;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.language.Token;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Secrets;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.text.Durations;

/** The commands of {@code configure} that call the agent of a configured primitive. */
final class ConfiguredAgents {

    private static final Set<String> ADVISED = Set.of("start", "stop", "promote", "demote");

    private final Session session;
    private final Staging staging;

    ConfiguredAgents(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        return List.of(
                ShellCommand
                        .of("default-timeouts", "<id> [<id> ...]", Arity.atLeast(1), this::defaultTimeouts)
                        .alias("default_timeouts"),
                ShellCommand.of("validate-all", "<rsc>", Arity.of(1, 1), this::validate)
                        .alias("validate_all"),
                ShellCommand.of("rsctest", "<rsc> [<rsc> ...]", Arity.atLeast(1), this::test));
    }

    private void defaultTimeouts(Arguments arguments) {
        var edits = new ArrayList<ConfigurationEdit>();
        for (var id : arguments.texts()) {
            edits.add(new ConfigurationEdit.PutResource(switch (KnownNames.resource(staging.now(), id)) {
                case Resource.Primitive primitive -> advised(primitive);
                case Resource.Template(var definition) -> new Resource.Template(advised(definition));
                default -> throw Refusal.because("default-timeouts: '" + id
                        + "' has no agent of its own; name a primitive or a template");
            }));
        }
        staging.stage(edits);
    }

    private Resource.Primitive advised(Resource.Primitive primitive) {
        var metadata = AdvisingAgents.of(session).metadata(primitive.agent()).orElseThrow(() -> Refusal
                .because("default-timeouts: the metadata of " + primitive.agent() + " cannot be read here"));
        var operations = new ArrayList<>(primitive.operations());
        for (var action : metadata.actions()) {
            if (ADVISED.contains(action.name())
                    && operations.stream().noneMatch(one -> one.name().equals(action.name()))) {
                operations.add(new Operation(action.name(), new TreeMap<>(Map.of("interval", "0s")),
                        NvSet.of(Map.of())));
            }
        }
        operations.replaceAll(operation -> AgentAction.of(operation.name()).flatMap(metadata::timeout)
                .map(timeout -> operation.withAttributes(
                        NvSet.of(operation.attributes()).with("timeout", Durations.text(timeout)).values()))
                .orElse(operation));
        return primitive.withOperations(operations);
    }

    private void validate(Arguments arguments) {
        var primitive = KnownNames.primitive(staging.now(), arguments.text(0));
        trials(primitive).validate(asTyped(arguments, primitive));
    }

    private void test(Arguments arguments) {
        var primitives = arguments.texts().stream().map(id -> KnownNames.primitive(staging.now(), id))
                .toList();
        primitives.forEach(this::refuseIfTheClusterMayRun);
        primitives.forEach(primitive -> trials(primitive).test(asTyped(arguments, primitive)));
    }

    /** A test starts the resource, so it must not be active anywhere, nor about to be. */
    private void refuseIfTheClusterMayRun(Resource.Primitive primitive) {
        var id = primitive.id().value();
        boolean mayRun = session.place().cib().isEmpty()
                && session.api().onCluster(session::status).primitives()
                        .stream()
                        .filter(one -> one.id().replaceFirst(":\\d+$", "").equals(id))
                        .anyMatch(one -> !one.isStopWanted() || !one.running().isEmpty());
        if (mayRun) {
            throw Refusal
                    .because("rsctest: the cluster may run '" + id + "'; stop it first: crm resource stop "
                            + id);
        }
    }

    private AgentTrials trials(Resource.Primitive primitive) {
        return new AgentTrials(session, name -> session.localAgents().metadata(primitive.agent())
                .orElseThrow(() -> Refusal.because("this machine has no usable agent " + name)));
    }

    /** The arguments of {@code ra validate} and {@code ra test} for a primitive. */
    private static Arguments asTyped(Arguments arguments, Resource.Primitive primitive) {
        var values = new TreeMap<String, String>();
        NvSet.strongestFirst(primitive.params()).forEach(set -> set.values().forEach(values::putIfAbsent));
        if (values.values().stream().anyMatch(Secrets::isSealed)
                || primitive.params().stream().anyMatch(set -> !set.rules().isEmpty())) {
            throw Refusal.because(primitive.id() + " has sealed parameters or rules, which only the nodes"
                    + " evaluate; use: configure verify");
        }
        var words = new ArrayList<>(List.of(primitive.agent().toString()));
        values.forEach((name, value) -> words.add(name + "=" + value));
        return new Arguments(arguments.command(), words.stream().map(word -> new Token(word, 0, 1)).toList());
    }
}
