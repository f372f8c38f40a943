package org.quorate.agent;

import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.FenceDevice.Cover;
import org.quorate.agent.FenceDevice.HostCheck;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.WitnessAgents;
import org.quorate.model.text.Durations;

/** Validates the configuration of a fence device: its targets, its delays and its parameter values. */
final class DeviceCheck {

    private static final String HOSTS = "name the nodes that it fences, as pcmk_host_list=n1";

    private final Primitive primitive;
    private final AgentMetadata metadata;
    private final FenceDevice device;
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> warnings = new ArrayList<>();

    private DeviceCheck(Primitive primitive, AgentMetadata metadata) {
        this.primitive = primitive;
        this.metadata = metadata;
        this.device = FenceDevice.of(primitive);
    }

    static PrimitiveCheck.Findings check(Primitive primitive, AgentMetadata metadata) {
        var check = new DeviceCheck(primitive, metadata);
        check.lines();
        check.hosts();
        check.delays();
        if (primitive.agent().equals(WitnessAgents.OWN)) {
            WitnessSettings.problem(check.device)
                    .ifPresent(why -> check.problems.add(new Problem("primitive " + primitive.id(), why)));
        }
        return new PrimitiveCheck.Findings(check.problems, check.warnings);
    }

    private String path(String parameter) {
        return "primitive " + primitive.id() + " params " + parameter;
    }

    private void lines() {
        device.parameters().forEach((name, value) -> {
            if (!name.startsWith("pcmk_") && FenceDevice.isMultiline(name, value)) {
                problems.add(new Problem(path(name),
                        "has more than one line, but a fence agent reads one line per parameter"));
            }
        });
    }

    private void hosts() {
        device.parameter("pcmk_host_map").flatMap(FenceDevice::unpaired)
                .ifPresent(word -> problems.add(new Problem(path("pcmk_host_map"),
                        "'" + word + "' is not a map from node to device port, as in n1:1;n2:2,3")));
        if (!device.staticHosts().isEmpty()) {
            return;
        }
        var check = device.configuredCheck();
        if (check.equals(java.util.Optional.of(HostCheck.STATIC_LIST))) {
            problems.add(new Problem(path("pcmk_host_check"), "there is no list of nodes; " + HOSTS));
        } else if (device.covers("") == Cover.ASK && isForOneMachine()) {
            warnings.add(
                    new Problem(path("pcmk_host_list"), "agent " + primitive.agent()
                            + " is not passed a target: whichever node is fenced, "
                            + "the device turns off the same machine; "
                            + HOSTS));
        }
    }

    /** Whether the agent requires no target and cannot list any. */
    private boolean isForOneMachine() {
        return !metadata.supports(FenceAction.LIST) && device.parameter("pcmk_host_argument").isEmpty()
                && metadata.parameters().stream().noneMatch(parameter -> parameter.isRequired()
                        && List.of("plug", "port").contains(parameter.name()));
    }

    private void delays() {
        device.parameter("pcmk_delay_base").ifPresent(text -> {
            boolean isRight = text.matches("(?s).*[:=].*")
                    ? FenceDevice.unpaired(text).isEmpty() && FenceDevice.pairs(text).values().stream()
                            .allMatch(time -> Durations.parse(time).isPresent())
                    : Durations.parse(text).isPresent();
            if (!isRight) {
                problems.add(new Problem(path("pcmk_delay_base"), "'" + text
                        + "' is neither a duration, such as 5s, nor one for each node, as in n1:5s;n2:0"));
            }
        });
    }
}
