package org.quorate.crmsh.heartbeat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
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

    /** The names of scripts that seem to keep data. A wrong match only costs the need for fencing. */
    private static final Pattern DATA = Pattern
            .compile("(?i)drbd|disk|filesystem|mount|lvm|raid|scsi|evms|multipath"
                    + "|[nz]fs|sql|maria|postgres|mongo|redis|oracle|db2|^icp$");

    private ScriptAgents() {}

    static boolean seemsToKeepData(ResourceItem item) {
        return DATA.matcher(item.script()).find();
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
