package org.quorate.executor.tracking;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentCall;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.linux.NodeAddress;
import org.quorate.executor.linux.Rtnetlink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the addresses that resources add, by comparing the node's addresses before and after a start. A new
 * address belongs to the resource if a parameter names it, or if the resource has {@code isolation=kill}.
 * They are recorded for the guardian, which removes them without the agents. Thread-safe, if each resource
 * runs one agent at a time.
 */
public final class ResourceAddresses {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceAddresses.class);

    /** The address parameter of known agents. Such a resource owns its address even if it existed before. */
    private static final Map<String, String> PARAMETERS = Map.of("ocf:quorate:IPaddr", "ip",
            "ocf:heartbeat:IPaddr", "ip", "ocf:heartbeat:IPaddr2", "ip", "ocf:heartbeat:IPv6addr",
            "ipv6addr", "ocf:quorate:AliyunHaVip", "ip");
    /** Begins the line that lists the only new addresses that can be the resource's. */
    private static final String ONLY = "only";
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s,;=/\"']+");
    /** Java would also take a plain number for an address. */
    private static final Pattern LIKE_AN_ADDRESS = Pattern
            .compile("(\\d{1,3}\\.){3}\\d{1,3}|[\\p{XDigit}.]*:[\\p{XDigit}:.]+");

    private final Path notes;
    private final Path earlier;
    /** A cache of {@link #notes}. */
    private final Map<String, Set<NodeAddress>> brought = new ConcurrentHashMap<>();
    /** The last call of each address agent. */
    private final Map<String, AgentCall> named = new ConcurrentHashMap<>();

    /**
     * @param notes has a file for each resource, with the addresses that it added
     * @param earlier has a file for each agent that may be adding some, with the addresses present before
     */
    ResourceAddresses(Path notes, Path earlier) throws IOException {
        this.notes = notes;
        this.earlier = earlier;
        for (var file : GuardianNotes.list(notes)) {
            brought.put(file.getFileName().toString(), parse(Files.readAllLines(file)));
        }
        for (var file : GuardianNotes.list(earlier)) {
            end(file.getFileName().toString());
        }
    }

    /** Call before an action that may add addresses. */
    void begins(AgentCall call) throws IOException {
        address(call).ifPresent(_ -> named.put(call.resource(), call));
        var lines = new ArrayList<String>();
        if (!"kill".equals(call.meta().get("isolation"))) {
            var only = call.parameters().values().stream().flatMap(ResourceAddresses::mentioned)
                    .map(InetAddress::getHostAddress).toList();
            if (only.isEmpty()) {
                return;
            }
            lines.add(ONLY + " " + String.join(" ", only));
        }
        Rtnetlink.addresses().stream().map(Rtnetlink.Told::address)
                .filter(address -> !isNamed(call.resource(), address))
                .forEach(address -> lines.add(address.toString()));
        GuardianNotes.write(earlier.resolve(call.resource()), lines);
    }

    /** The addresses among the words of a text. */
    private static Stream<InetAddress> mentioned(String text) {
        return BETWEEN_WORDS.splitAsStream(text).filter(LIKE_AN_ADDRESS.asMatchPredicate())
                .flatMap(word -> literal(word).stream());
    }

    /** Call after an action that may have added addresses, whatever its outcome. */
    void began(AgentCall call) throws IOException {
        if (earlier.resolve(call.resource()).toFile().exists()) {
            end(call.resource());
        }
    }

    private void end(String resource) throws IOException {
        note(resource, sinceBegun(resource));
        Files.deleteIfExists(earlier.resolve(resource));
    }

    /** Records an active resource that this version, or this run of the daemon, did not start. */
    void found(AgentCall call) throws IOException {
        if (address(call).isPresent()) {
            named.put(call.resource(), call);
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

    /** Call when the guardian has removed a resource's addresses for good. */
    void removed(String resource) {
        brought.remove(resource);
    }

    /** Announces the IPv4 addresses of a resource, as far as they are still here. */
    void announce(String resource) {
        try {
            for (var address : brought.getOrDefault(resource, Set.of())) {
                if (address.address() instanceof Inet4Address) {
                    GratuitousArp.on(address.nic()).ifPresent(arp -> arp.begin(address));
                }
            }
        } catch (IOException e) {
            LOG.warn("addresses not announced resource={} why=\"{}\"", resource, e.getMessage());
        }
    }

    /** The IPv6 addresses that a resource added. */
    List<NodeAddress> version6(String resource) {
        return brought.getOrDefault(resource, Set.of()).stream()
                .filter(address -> !(address.address() instanceof Inet4Address)).toList();
    }

    /** Whether the resource needs addresses to run. */
    boolean has(AgentCall call) {
        return address(call).isPresent() || brought.containsKey(call.resource());
    }

    /** The configured address, if the agent is a known address agent. */
    public static Optional<InetAddress> address(AgentCall call) {
        var value = call.parameters().get(PARAMETERS.getOrDefault(call.agent().toString(), ""));
        return Optional.ofNullable(value).flatMap(text -> literal(text.split("/", 2)[0]));
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException e) {
            // If it was meant as an address, the agent reports it.
            return Optional.empty();
        }
    }

    /** The addresses added since the resource's agent started; empty if none is running. */
    private Set<NodeAddress> sinceBegun(String resource) throws IOException {
        var file = earlier.resolve(resource);
        List<String> lines;
        try {
            lines = Files.readAllLines(file);
        } catch (NoSuchFileException e) {
            return Set.of();
        }
        var there = parse(lines);
        var only = lines.stream().filter(line -> line.startsWith(ONLY)).findFirst()
                .map(line -> mentioned(line).collect(Collectors.toSet()));
        return Rtnetlink.addresses().stream().filter(told -> isOwnable(resource, told))
                .map(Rtnetlink.Told::address).filter(address -> !there.contains(address))
                .filter(address -> only.isEmpty() || only.get().contains(address.address()))
                .filter(address -> isNamed(resource, address) || !isOfAnother(resource, address))
                .collect(Collectors.toSet());
    }

    /** Addresses from DHCP or from the kernel belong only to an address agent that names them. */
    private boolean isOwnable(String resource, Rtnetlink.Told told) {
        var address = told.address();
        return (told.isLasting() && !address.isAutomatic())
                || isNamed(resource, address);
    }

    private boolean isNamed(String resource, NodeAddress address) {
        var call = named.get(resource);
        // A link-local address may be another resource's on another interface.
        return call != null && (address.isAutomatic()
                ? new PresentAddresses(List.of(address)).has(call)
                : address(call).equals(Optional.of(address.address())));
    }

    /** Whether the address belongs to another resource, which may be starting at the same time. */
    private boolean isOfAnother(String resource, NodeAddress address) {
        return named.keySet().stream().anyMatch(other -> !other.equals(resource) && isNamed(other, address))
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

    private static Set<NodeAddress> parse(List<String> lines) {
        return lines.stream().map(NodeAddress::parse).flatMap(Optional::stream).collect(Collectors.toSet());
    }

    private static void write(Path file, Set<NodeAddress> addresses) throws IOException {
        GuardianNotes.write(file, addresses.stream().map(NodeAddress::toString).sorted().toList());
    }
}
