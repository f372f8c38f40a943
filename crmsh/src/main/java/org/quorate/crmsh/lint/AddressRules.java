package org.quorate.crmsh.lint;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.crmsh.lint.MachineFacts.Interface;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.text.IpAddress;
import org.quorate.model.text.Suggestion;

/** Finds addresses that are invalid, outside every local network, or reserved by their network. */
final class AddressRules {

    /** The names of agent parameters that hold addresses. */
    private static final Pattern ADDRESSES = Pattern
            .compile(
                    "(.*_)?(ip|addr|address|ipaddress|gateway|broadcast|source|destination|host_list)(_.*)?");
    /** Agents that put an address on an interface. */
    private static final List<String> ON_INTERFACE = List.of("IPaddr", "IPaddr2", "AliyunHaVip");

    private final Primitive primitive;
    private final SortedMap<String, String> parameters;
    private final List<Interface> interfaces;
    private final List<Problem> findings = new ArrayList<>();

    private AddressRules(Primitive primitive, List<Interface> interfaces) {
        this.primitive = primitive;
        this.parameters = PlainParameters.of(primitive);
        this.interfaces = interfaces;
    }

    static List<Problem> findings(Configuration configuration, MachineFacts machine) {
        var findings = new ArrayList<Problem>();
        var interfaces = configuration.primitives().isEmpty()
                ? List.<Interface>of()
                : machine.interfaces();
        for (var primitive : configuration.primitives()) {
            var rules = new AddressRules(primitive, interfaces);
            rules.spelling();
            if (ON_INTERFACE.contains(primitive.agent().type())) {
                rules.device();
                IpAddress.parse(rules.parameters.getOrDefault("ip", "")).ifPresent(rules::network);
            }
            findings.addAll(rules.findings);
        }
        return findings;
    }

    private void found(String parameter, String message) {
        findings.add(PlainParameters.problem(primitive, parameter, message));
    }

    private void spelling() {
        parameters.forEach((name, value) -> {
            if (ADDRESSES.matcher(name).matches()) {
                for (var word : value.split("[\\s,]+", -1)) {
                    int slash = word.indexOf('/');
                    var address = slash < 0 ? word : word.substring(0, slash);
                    if (IpAddress.looksLikeAddress(address)) {
                        IpAddress.problem(address).ifPresent(message -> found(name, message));
                    }
                }
            }
        });
    }

    private void device() {
        var device = parameters.getOrDefault("nic", "");
        var names = interfaces.stream().map(Interface::name).toList();
        boolean isAnotherNumber = names.stream().anyMatch(name -> letters(name).equals(letters(device)));
        if (!device.isEmpty() && !names.isEmpty() && !names.contains(device)) {
            found("nic", "there is no interface '" + device + "' on this node"
                    + (isAnotherNumber ? "" : Suggestion.hint(device, names)) + "; there are: "
                    + String.join(", ", names));
        }
    }

    private static String letters(String name) {
        return name.replaceAll("[0-9.]", "");
    }

    private void network(IpAddress ip) {
        var length = Optional.of(parameters.getOrDefault("cidr_netmask", ""))
                .filter(text -> text.matches("[0-9]{1,3}")).map(Integer::parseInt)
                .filter(number -> number <= ip.width());
        if (length.filter(number -> number == ip.width()).isPresent()) {
            // A host address with a full-length prefix, such as a load balancer's, needs no local network.
            return;
        }
        var here = interfaces.stream().flatMap(one -> one.networks().stream())
                .filter(network -> network.address().width() == ip.width()).toList();
        var own = here.stream().filter(one -> ip.isInNetworkOf(one.address(), one.prefixLength()))
                .filter(one -> one.prefixLength() < ip.width()).findFirst();
        var reached = here.stream().filter(one -> !isLoopback(one.address())).toList();
        if (!reached.isEmpty() && own.isEmpty()) {
            found("ip", "'" + parameters.get("ip") + "' is in no network of this node ("
                    + reached.stream().map(one -> one.text() + "/" + one.prefixLength())
                            .collect(Collectors.joining(", "))
                    + "), so nobody there reaches it; for a standalone address, set cidr_netmask="
                    + ip.width());
        }
        length.or(() -> own.map(MachineFacts.Network::prefixLength))
                .ifPresent(number -> reserved(ip, number));
    }

    private static boolean isLoopback(IpAddress address) {
        return address.width() == 32
                ? address.bits().shiftRight(24).intValue() == 127
                : address.bits().equals(BigInteger.ONE);
    }

    /** Reports the first and last address of an IPv4 network, which no host may use. */
    private void reserved(IpAddress ip, int length) {
        int rest = ip.width() - length;
        var ones = BigInteger.ONE.shiftLeft(rest).subtract(BigInteger.ONE);
        var host = ip.bits().and(ones);
        if (ip.width() == 32 && rest > 1 && (host.signum() == 0 || host.equals(ones))) {
            found("ip", "'" + parameters.get("ip") + "' is the "
                    + (host.signum() == 0 ? "network itself" : "broadcast address") + " of its /" + length
                    + ", and no host can have it; choose another");
        }
        IpAddress.parse(parameters.getOrDefault("broadcast", ""))
                .filter(broadcast -> !broadcast.isInNetworkOf(ip, length) || broadcast.equals(ip))
                .ifPresent(_ -> found("broadcast", "'" + parameters.get("broadcast")
                        + "' is not the broadcast address of the network of " + parameters.get("ip")
                        + "; leave it out to get the right one"));
    }
}
