package org.quorate.executor;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.quorate.agent.AgentCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the addresses that resources add, with any agent, by comparing the node's addresses before and after
 * a start. They are recorded for the guardian and can be removed without the agents. Thread-safe, if each
 * resource runs one agent at a time.
 */
final class ResourceAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceAddresses.class);

    /** The address parameter of known agents. Such a resource owns its address even if it existed before. */
    private static final Map<String, String> PARAMETERS = Map.of("ocf:quorate:IPaddr", "ip",
            "ocf:heartbeat:IPaddr", "ip", "ocf:heartbeat:IPaddr2", "ip", "ocf:heartbeat:IPv6addr",
            "ipv6addr");

    private final Path notes;
    private final Path earlier;
    /** A cache of {@link #notes}. */
    private final Map<String, Set<NodeAddress>> brought = new ConcurrentHashMap<>();
    /** The address that a resource's parameters name. */
    private final Map<String, InetAddress> named = new ConcurrentHashMap<>();

    /**
     * @param notes has a file for each resource, with the addresses that it added
     * @param earlier has a file for each agent that may be adding some, with the addresses present before
     */
    ResourceAddresses(Path notes, Path earlier) throws IOException {
        this.notes = notes;
        this.earlier = earlier;
        for (var file : GuardianNotes.list(notes)) {
            brought.put(file.getFileName().toString(), read(file));
        }
        for (var file : GuardianNotes.list(earlier)) {
            end(file.getFileName().toString());
        }
    }

    /** Call before an action that may add addresses. */
    void begins(AgentCall call) throws IOException {
        address(call).ifPresent(address -> named.put(call.resource(), address));
        var there = Rtnetlink.addresses().stream().map(Rtnetlink.Told::address)
                .filter(address -> !isNamed(call.resource(), address)).collect(Collectors.toSet());
        write(earlier.resolve(call.resource()), there);
    }

    /** Call after an action that may have added addresses, whatever its outcome. */
    void began(AgentCall call) throws IOException {
        end(call.resource());
    }

    private void end(String resource) throws IOException {
        note(resource, sinceBegun(resource));
        Files.deleteIfExists(earlier.resolve(resource));
    }

    /** Records an active resource that this version, or this run of the daemon, did not start. */
    void found(AgentCall call) throws IOException {
        var address = address(call);
        if (address.isPresent() && !brought.containsKey(call.resource())) {
            named.put(call.resource(), address.get());
            note(call.resource(), Rtnetlink.addresses().stream().map(Rtnetlink.Told::address)
                    .filter(each -> isNamed(call.resource(), each)).collect(Collectors.toSet()));
        }
    }

    /** Drops the record of a stopped resource. */
    void forget(String resource) throws IOException {
        brought.remove(resource);
        named.remove(resource);
        Files.deleteIfExists(notes.resolve(resource));
    }

    /** Removes the addresses that a resource added, and their record. Returns their number. */
    int remove(String resource) {
        try {
            int removed = withdraw(resource);
            brought.remove(resource);
            Files.deleteIfExists(notes.resolve(resource));
            return removed;
        } catch (IOException e) {
            LOG.error("addresses not removed resource={} why=\"{}\"", resource, e.getMessage());
            return 0;
        }
    }

    /**
     * Removes the addresses that a resource added, even while its agent still runs. They stay on record.
     *
     * @throws IOException if one is still there
     */
    int withdraw(String resource) throws IOException {
        // An agent that ends meanwhile adds to the second set before it empties the first.
        var meant = new HashSet<>(sinceBegun(resource));
        meant.addAll(brought.getOrDefault(resource, Set.of()));
        if (meant.isEmpty()) {
            return 0;
        }
        int removed = Rtnetlink.remove(meant);
        if (removed < meant.size()
                && Rtnetlink.addresses().stream().map(Rtnetlink.Told::address).anyMatch(meant::contains)) {
            throw new IOException("the kernel does not remove all of " + meant);
        }
        return removed;
    }

    /** Whether the resource needs addresses to run. */
    boolean has(AgentCall call) {
        return address(call).isPresent() || brought.containsKey(call.resource());
    }

    /** The configured address, if the agent is a known address agent. */
    static Optional<InetAddress> address(AgentCall call) {
        var value = call.parameters().get(PARAMETERS.getOrDefault(call.agent().toString(), ""));
        try {
            return Optional.ofNullable(value).map(text -> InetAddress.ofLiteral(text.split("/", 2)[0]));
        } catch (IllegalArgumentException e) {
            // The agent reports the invalid address.
            return Optional.empty();
        }
    }

    /** The addresses added since the resource's agent started; empty if none is running. */
    private Set<NodeAddress> sinceBegun(String resource) throws IOException {
        var file = earlier.resolve(resource);
        Set<NodeAddress> there;
        try {
            there = read(file);
        } catch (NoSuchFileException e) {
            return Set.of();
        }
        return Rtnetlink.addresses().stream().filter(Rtnetlink.Told::isLasting)
                .map(Rtnetlink.Told::address)
                .filter(address -> !there.contains(address) && !address.isAutomatic())
                .filter(address -> isNamed(resource, address) || !isOfAnother(resource, address))
                .collect(Collectors.toSet());
    }

    private boolean isNamed(String resource, NodeAddress address) {
        return address.address().equals(named.get(resource));
    }

    /** Whether the address belongs to another resource, which may be starting at the same time. */
    private boolean isOfAnother(String resource, NodeAddress address) {
        return named.entrySet().stream()
                .anyMatch(other -> !other.getKey().equals(resource)
                        && other.getValue().equals(address.address()))
                || brought.entrySet().stream().anyMatch(
                        other -> !other.getKey().equals(resource) && other.getValue().contains(address));
    }

    private void note(String resource, Set<NodeAddress> came) throws IOException {
        if (came.isEmpty()) {
            return;
        }
        // Written even if nothing is new, because the guardian removes the file when it kills the resource.
        var all = new HashSet<>(brought.getOrDefault(resource, Set.of()));
        all.addAll(came);
        write(notes.resolve(resource), all);
        brought.put(resource, all);
    }

    private static Set<NodeAddress> read(Path file) throws IOException {
        return Files.readAllLines(file).stream().map(NodeAddress::parse).flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    private static void write(Path file, Set<NodeAddress> addresses) throws IOException {
        GuardianNotes.write(file, addresses.stream().map(NodeAddress::toString).sorted().toList());
    }
}
