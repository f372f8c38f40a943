package org.quorate.crmsh.heartbeat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.model.AgentName;

/** Maps Heartbeat's bundled scripts to agents, and their arguments to parameters. */
final class ScriptAgents {

    /** @param parameters the parameter name for each positional argument */
    record Known(AgentName agent, List<String> parameters) {}

    private static final Map<String, Known> KNOWN = known();

    /** Scripts that are unnecessary or unsupported, each with advice. */
    private static final Map<String, String> NEEDLESS = Map.of(
            "SendArp", "an address is announced to the neighbours as soon as it is there",
            "LVSSyncDaemonSwap",
            "the connections of an LVS director are not synchronized; clients reconnect after a failover",
            "hto-mapfuncs", "it is a helper of other scripts, not a resource");

    /**
     * The scripts that keep no data, by their whole names. A name proves nothing the other way round: slapd
     * and dovecot keep data, and a site's own script can do anything.
     */
    private static final Set<String> WITHOUT_DATA = Set.of("IPsrcaddr", "portblock", "Delay", "MailTo",
            "AudibleAlarm", "WinPopup", "ldirectord", "haproxy", "pound", "stunnel", "stunnel4", "nginx",
            "apache", "apache2", "httpd", "lighttpd");

    private ScriptAgents() {}

    static boolean mayKeepData(ResourceItem item) {
        return !item.isAddress() && needless(item).isEmpty() && !WITHOUT_DATA.contains(item.script());
    }

    private static Map<String, Known> known() {
        var known = new TreeMap<String, Known>();
        add(known, "Filesystem", "device", "directory", "fstype", "options");
        add(known, "LVM", "volgrpname");
        add(known, "Raid1", "raidconf", "raiddev");
        add(known, "IPsrcaddr", "ipaddress");
        add(known, "Delay", "startdelay", "stopdelay", "mondelay");
        add(known, "Xinetd", "service");
        add(known, "AudibleAlarm", "nodelist");
        add(known, "WinPopup", "hostfile");
        add(known, "MailTo", "email", "subject");
        add(known, "apache", "configfile");
        add(known, "ldirectord", "configfile");
        add(known, "db2", "instance");
        add(known, "portblock", "protocol", "portno", "action");
        add(known, "LinuxSCSI", "scsi");
        add(known, "ServeRAID", "serveraid", "mergegroup");
        add(known, "ICP", "driveid", "device");
        add(known, "WAS", "config", "port");
        return known;
    }

    private static void add(Map<String, Known> known, String script, String... parameters) {
        known.put(script, new Known(AgentName.ocf("heartbeat", script), List.of(parameters)));
    }

    /**
     * The agent for a script. Without arguments, {@code apache} and {@code ldirectord} are init scripts
     * that find their own configuration.
     */
    static Optional<Known> find(ResourceItem item) {
        return item.arguments().isEmpty() ? Optional.empty() : Optional.ofNullable(KNOWN.get(item.script()));
    }

    static Optional<String> needless(ResourceItem item) {
        return Optional.ofNullable(NEEDLESS.get(item.script()));
    }
}
