package org.quorate.executor.launch;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.model.AgentName;

/** Finds the file of an agent. Provider {@code quorate} is searched only in our own folder. */
public final class AgentFiles {

    private static final String OURS = "quorate";
    /** The unit folders outside /etc, with those of generators (systemd.unit(5)). */
    private static final List<String> UNIT_FOLDERS = List.of("/usr/lib/systemd/system", "/lib/systemd/system",
            "/usr/local/lib/systemd/system", "/run/systemd/system", "/run/systemd/transient",
            "/run/systemd/generator.early", "/run/systemd/generator", "/run/systemd/generator.late");
    private static final String SERVICE = ".service";

    /** The supported standards. */
    static final List<String> STANDARDS = List.of("heartbeat", "lsb", "nagios", "ocf", "service", "stonith",
            "systemd");

    private final ExecutorSettings settings;

    AgentFiles(ExecutorSettings settings) {
        this.settings = settings;
    }

    /** The path of the agent, even if it is not installed; empty for a standard without agent files. */
    public Optional<Path> path(AgentName name) {
        return switch (name.standard()) {
            case "ocf" ->
                Optional.of(providers(name.provider()).resolve(name.provider()).resolve(name.type()));
            case "lsb" -> Optional.of(initScripts().resolve(name.type()));
            case "service" -> Optional.of(initScripts().resolve(name.type())).filter(Files::exists);
            case "heartbeat" -> Optional.of(heartbeatScript(name.type()));
            case "nagios" -> Optional.of(plugin(name.type()));
            case "stonith" -> glue().file(name.type())
                    .or(() -> Optional.of(settings.folders().fenceAgents().resolve(name.type())));
            default -> Optional.empty();
        };
    }

    /** Whether it is an installed fencing plugin of cluster-glue. */
    public boolean isGluePlugin(AgentName name) {
        return name.standard().equals("stonith") && glue().file(name.type()).isPresent();
    }

    GluePlugins glue() {
        return new GluePlugins(settings.folders().fenceAgents());
    }

    /** Whether systemd runs it. For class service, an init script takes precedence. */
    public boolean isUnit(AgentName name) {
        return name.standard().equals("systemd")
                || (name.standard().equals("service") && path(name).isEmpty());
    }

    /** Whether systemd knows the unit, or makes one from an init script. */
    boolean hasUnit(String type) {
        var template = type.replaceFirst("@.*?(\\.(?:service|socket|mount|timer|path|target))?$", "@$1");
        return Files.exists(initScripts().resolve(type)) || unitFolders()
                .flatMap(folder -> Stream.of(type, type + SERVICE, template, template + SERVICE)
                        .map(folder::resolve))
                .anyMatch(Files::exists);
    }

    private Stream<Path> unitFolders() {
        return Stream.concat(Stream.of(settings.folders().etc().resolve("systemd/system")),
                UNIT_FOLDERS.stream().map(Path::of));
    }

    private Path initScripts() {
        return settings.folders().etc().resolve("init.d");
    }

    /** Falls back to an init script, as Heartbeat did. */
    private Path heartbeatScript(String type) {
        var own = heartbeatScripts().resolve(type);
        var other = initScripts().resolve(type);
        return Files.exists(own) || !Files.exists(other) ? own : other;
    }

    private Path heartbeatScripts() {
        return settings.folders().etc().resolve("ha.d/resource.d");
    }

    private Path providers(String provider) {
        return provider.equals(OURS)
                ? settings.folders().ourAgents()
                : settings.folders().ocfRoot().resolve("resource.d");
    }

    SortedSet<AgentName> all() {
        var found = new TreeSet<AgentName>();
        providerNames(settings.folders().ocfRoot().resolve("resource.d")).stream()
                .filter(name -> !name.equals(OURS))
                .forEach(provider -> add(found, "ocf", provider));
        add(found, "ocf", OURS);
        executables(initScripts(), "*").forEach(type -> {
            addName(found, "lsb:" + type);
            addName(found, "heartbeat:" + type);
        });
        executables(heartbeatScripts(), "*").forEach(type -> addName(found, "heartbeat:" + type));
        settings.folders().plugins().stream().flatMap(folder -> executables(folder, "check_*").stream())
                .forEach(type -> addName(found, "nagios:" + type));
        unitFolders().flatMap(folder -> names(folder, "*" + SERVICE, Files::exists).stream())
                .forEach(file -> addName(found,
                        "systemd:" + file.substring(0, file.length() - SERVICE.length())));
        executables(settings.folders().fenceAgents(), "fence_*")
                .forEach(type -> addName(found, "stonith:" + type));
        glue().types().forEach(type -> addName(found, "stonith:" + type));
        return Collections.unmodifiableSortedSet(found);
    }

    private void add(NavigableSet<AgentName> found, String standard, String provider) {
        executables(providers(provider).resolve(provider), "*")
                .forEach(type -> addName(found, standard + ":" + provider + ":" + type));
    }

    private static void addName(NavigableSet<AgentName> found, String text) {
        AgentName.parse(text).ifPresent(found::add);
    }

    private static NavigableSet<String> providerNames(Path folder) {
        return names(folder, "*", Files::isDirectory);
    }

    static NavigableSet<String> executables(Path folder, String pattern) {
        return names(folder, pattern, file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    static NavigableSet<String> names(Path folder, String pattern,
            DirectoryStream.Filter<Path> filter) {
        var names = new TreeSet<String>();
        try (var files = Files.newDirectoryStream(folder, pattern)) {
            for (var file : files) {
                var name = file.getFileName().toString();
                if (!name.startsWith(".") && filter.accept(file)) {
                    names.add(name);
                }
            }
        } catch (IOException e) {
            return names;
        }
        return names;
    }

    /** A missing plugin is named by its usual place. */
    private Path plugin(String type) {
        var places = settings.folders().plugins().stream().map(folder -> folder.resolve(type)).toList();
        return places.stream().filter(Files::exists).findFirst().orElse(places.getFirst());
    }
}
