package org.quorate.executor.launch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.GlueConvention;
import org.quorate.agent.WitnessSettings;
import org.quorate.executor.launch.AgentLauncher.Ended;
import org.quorate.executor.launch.AgentProcess.End;
import org.quorate.model.AgentName;
import org.quorate.model.WitnessAgents;
import org.quorate.model.text.Suggestion;
import org.quorate.model.validation.UnusableAgents;

/** The agents found in this node's folders. Metadata is asked for again when the agent's file has changed. */
public final class InstalledAgents implements AgentCatalog {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /** How many agents are asked for their metadata at once. */
    private static final int PARALLEL = 4;
    /** Heartbeat scripts have positional parameters. */
    private static final List<AgentMetadata.Parameter> PLACES = IntStream
            .rangeClosed(1, HeartbeatConvention.MOST_PARAMETERS)
            .mapToObj(
                    place -> new AgentMetadata.Parameter(Integer.toString(place), "string", "", "", Set.of(),
                            "argument " + place, ""))
            .toList();
    private static final List<AgentMetadata.Action> SCRIPT_ACTIONS = Stream.of("start", "stop", "monitor")
            .map(action -> new AgentMetadata.Action(action, Duration.ofSeconds(15), Duration.ZERO, 0, ""))
            .toList();

    /** The default actions of a unit. Their timeout exceeds systemd's own 90 s (systemd-system.conf(5)). */
    private static final List<AgentMetadata.Action> UNIT_ACTIONS = Stream.of("start", "stop", "monitor")
            .map(action -> new AgentMetadata.Action(action, Duration.ofSeconds(100), Duration.ZERO, 0, ""))
            .toList();

    private record Known(Path file, FileTime changed, AgentMetadata metadata) {}

    private final AgentLauncher launcher;
    private final Map<AgentName, Known> known = new ConcurrentHashMap<>();
    private final Semaphore permits = new Semaphore(PARALLEL, true);

    public InstalledAgents(AgentLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public SortedSet<AgentName> agents() {
        return launcher.files().all();
    }

    @Override
    public Lookup metadata(AgentName name) {
        if (!AgentFiles.STANDARDS.contains(name.standard())) {
            return new Lookup.Unknown("'" + name.standard() + "' is not an agent class"
                    + Suggestion.hint(name.standard(), AgentFiles.STANDARDS));
        }
        if (launcher.files().isUnit(name)) {
            return launcher.files().hasUnit(name.type())
                    ? new Lookup.Found(new AgentMetadata(name, "1.0", name.type(), "a systemd unit",
                            List.of(), UNIT_ACTIONS))
                    // Systemd generates some units, such as mounts from fstab.
                    : new Lookup.Unreadable(absent(name));
        }
        var file = launcher.files().path(name).orElseThrow();
        if (!Files.isRegularFile(file)
                || !(Files.isExecutable(file) || launcher.files().isGluePlugin(name))) {
            return WitnessAgents.include(name)
                    ? new Lookup.Found(WitnessSettings.metadata(name))
                    : new Lookup.Unknown(absent(name));
        }
        try {
            var changed = Files.getLastModifiedTime(file);
            var before = known.get(name);
            if (before != null && before.changed().equals(changed)) {
                return new Lookup.Found(before.metadata());
            }
            var answer = ask(name, file);
            if (answer instanceof Lookup.Found(var metadata)) {
                known.put(name, new Known(file, changed, metadata));
            }
            return answer;
        } catch (IOException e) {
            return new Lookup.Unreadable(name + ": cannot read " + file + ": " + e.getMessage());
        }
    }

    /** The metadata, if the agent need not run for it. */
    public Optional<AgentMetadata> cached(AgentName name) {
        return Optional.ofNullable(known.get(name))
                .filter(before -> before.file().toFile().lastModified() == before.changed().toMillis())
                .map(Known::metadata);
    }

    private String absent(AgentName name) {
        return "no agent " + name + " on this node" + UnusableAgents.hint(name, agents());
    }

    private Lookup ask(AgentName name, Path file) throws IOException {
        if (name.standard().equals("lsb") || name.standard().equals("service")) {
            return new Lookup.Found(script(name, file, List.of()));
        }
        if (name.standard().equals("heartbeat")) {
            return new Lookup.Found(script(name, file, PLACES));
        }
        permits.acquireUninterruptibly();
        try {
            if (name.standard().equals("nagios")) {
                return launcher.help(file, TIMEOUT) instanceof Ended.Ran(End.Exited _, var out, _)
                        ? new Lookup.Found(NagiosConvention.metadata(name, out))
                        : new Lookup.Unreadable(name + ": it does not answer --help");
            }
            return name.isOcf() ? parse(name, launcher.metadata(name, file, TIMEOUT)) : askDevice(name, file);
        } finally {
            permits.release();
        }
    }

    private Lookup askDevice(AgentName name, Path file) {
        boolean isPlugin = launcher.files().isGluePlugin(name);
        var answer = parse(name, isPlugin
                ? launcher.glue(GlueConvention.metadataArguments(name.type()), Map.of(), TIMEOUT,
                        new AgentRun())
                : launcher.fence(file, "action=metadata\n", TIMEOUT, new AgentRun()));
        return isPlugin && answer instanceof Lookup.Found(var metadata)
                ? new Lookup.Found(GlueConvention.completed(metadata))
                : answer;
    }

    private static Lookup parse(AgentName name, Ended ended) {
        return switch (ended) {
            case Ended.Ran(End.Exited(int status), var out, _) when status == 0 -> {
                try {
                    yield new Lookup.Found(MetadataReader.read(name, out));
                } catch (XMLStreamException e) {
                    yield new Lookup.Unreadable(
                            name + ": its metadata is not well-formed: " + e.getMessage());
                }
            }
            case Ended.Ran(End.Exited(int status), _, var error) ->
                new Lookup.Unreadable(name + ": meta-data exited with " + status + ": " + error.strip());
            case Ended.Ran _ ->
                new Lookup.Unreadable(name + ": meta-data took over " + TIMEOUT.toSeconds() + " s");
            case Ended.NotStarted(var why) -> new Lookup.Unreadable(name + ": " + why);
        };
    }

    /**
     * Init scripts describe themselves in a comment (LSB core 5.0, "Comment Conventions for Init Scripts").
     */
    private static AgentMetadata script(AgentName name, Path file, List<AgentMetadata.Parameter> parameters)
            throws IOException {
        var text = "";
        boolean inside = false;
        for (var line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
            if (line.startsWith("### BEGIN INIT INFO")) {
                inside = true;
            } else if (line.startsWith("### END INIT INFO")) {
                break;
            } else if (inside && line.startsWith("# Short-Description:")) {
                text = line.substring("# Short-Description:".length()).strip();
            }
        }
        return new AgentMetadata(name, "1.0", text, text, parameters, SCRIPT_ACTIONS);
    }
}
