package org.quorate.crmsh.keepalived;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;
import org.quorate.model.text.IpAddress;

/**
 * A virtual address of one node.
 *
 * @param device the interface for the address; empty to use the instance's interface
 */
record Address(Word word, String ip, String length, String device, String label, String broadcast,
        String scope) {

    private static final Map<String, String> NEEDLESS = Map.of("scope", "", "use_vmac", "", "no_track", "");

    static Stream<Statement> lines(Statement instance) {
        return Stream.of("virtual_ipaddress", "virtual_ipaddress_excluded").flatMap(instance::entries);
    }

    /** Parses an address. An invalid one is reported and gives an empty result. */
    static Optional<Address> read(Statement line, ImportProblems findings) {
        var parts = line.keyword().text().split("/", 2);
        var wrong = IpAddress.problem(parts[0]);
        if (wrong.isPresent()) {
            findings.refuse(line.keyword(), wrong.get());
            return Optional.empty();
        }
        int width = IpAddress.parse(parts[0]).orElseThrow().width();
        if (parts.length > 1 && !(parts[1].matches("\\d{1,3}") && Integer.parseInt(parts[1]) <= width)) {
            findings.refuse(line.keyword(), "'" + parts[1] + "' is not a prefix length: 0 to " + width);
            return Optional.empty();
        }
        var said = new TreeMap<String, String>();
        for (int i = 0; i < line.arguments().size(); i++) {
            var word = line.arguments().get(i);
            switch (word.text()) {
                case "dev", "label", "brd", "broadcast", "scope", "peer", "preferred_lft" -> {
                    said.put(word.text(), line.argument(i + 1).map(Word::text).orElse(""));
                    i++;
                }
                default -> said.put(word.text(), "");
            }
        }
        said.keySet().stream().filter(name -> !NEEDLESS.containsKey(name))
                .filter(name -> !java.util.Set.of("dev", "label", "brd", "broadcast", "-nodad")
                        .contains(name))
                .forEach(name -> findings.leaveOut(line.keyword(),
                        "'" + name + "' of " + parts[0] + " is left out: the address agents have no such"
                                + " option"));
        var broadcast = said.getOrDefault("brd", said.getOrDefault("broadcast", ""));
        int length = parts.length > 1 ? Integer.parseInt(parts[1]) : width;
        if (length < width && IpAddress.parse(broadcast)
                .filter(given -> given.bits().not().getLowestSetBit() < width - length).isPresent()) {
            findings.leaveOut(line.keyword(), "the broadcast address " + broadcast + " is a host's in a /"
                    + length + ", and a node with " + parts[0] + " cannot reach that host; leave it out");
        }
        return Optional.of(new Address(line.keyword(), parts[0], Integer.toString(length),
                said.getOrDefault("dev", ""), said.getOrDefault("label", ""), broadcast,
                said.getOrDefault("scope", "")));
    }

    /** @param usual the interface of the instance; if there is none, the agent finds one by the network */
    Map<String, String> parameters(String usual) {
        var parameters = new TreeMap<>(Map.of("ip", ip));
        var nic = device.isEmpty() ? usual : device;
        if (!nic.isEmpty()) {
            parameters.put("nic", nic);
        }
        if (!nic.isEmpty() || word.text().contains("/")) {
            parameters.put("cidr_netmask", length);
        }
        if (!label.isEmpty()) {
            parameters.put("iflabel", label.substring(label.indexOf(':') + 1));
        }
        if (!broadcast.isEmpty()) {
            parameters.put("broadcast", broadcast);
        }
        return parameters;
    }
}
