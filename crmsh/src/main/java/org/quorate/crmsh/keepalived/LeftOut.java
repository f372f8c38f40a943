package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.crmsh.imported.Word;
import org.quorate.model.text.Suggestion;

/** Reports keywords that are not imported, with their replacement, once per file. */
final class LeftOut {

    private static final String LVS = "ocf:quorate:VirtualServer, which spreads clients over real servers,"
            + " does not support it";
    private static final String NETWORK = "it does not move; it belongs in the network settings of the node";
    private static final String MAIL = "mail is sent with the node's mail program";
    /** Marks the keywords whose loss changes nothing that a client or a script could see. */
    private static final String NEEDLESS = "";

    /** Keywords that other classes read, or that need no translation. */
    private static final Set<String> READ = Set.of("vrrp_instance", "vrrp_sync_group", "vrrp_script",
            "vrrp_track_process", "track_process", "vrrp_track_file", "track_file", "global_defs", "state",
            "interface", "virtual_router_id", "priority", "nopreempt", "preempt", "virtual_ipaddress",
            "virtual_ipaddress_excluded", "track_interface", "track_script", "dont_track_primary", "group",
            "script_user", "notify", "notify_master", "notify_backup", "smtp_alert", "smtp_alert_vrrp",
            "notification_email", "virtual_routes", "preempt_delay", "native_ipv6", "version", "debug",
            "global_tracking", "virtual_server", "virtual_rules", "lvs_sync_daemon",
            "lvs_sync_daemon_interface",
            "garp_master_delay", "garp_master_repeat", "garp_master_refresh", "vrrp_garp_master_delay",
            "vrrp_garp_master_repeat", "vrrp_garp_master_refresh", "notify_fault", "notify_stop",
            "notify_deleted",
            "notify_fifo", "vrrp_notify_fifo", "track_bfd", "bfd_instance", "advert_int",
            "down_timer_adverts");

    private static final Map<String, String> INSTEAD = instead();

    private LeftOut() {}

    private static Map<String, String> instead() {
        var all = new TreeMap<String, String>();
        put(all, LVS, "virtual_server_group", "SSL", "lvs_sync_daemon_inteface", "lvs_timeouts", "lvs_flush");
        put(all, NETWORK, "static_ipaddress", "static_routes", "static_rules", "default_interface");
        put(all, NEEDLESS, "authentication", "auth_hmac", "unicast_peer", "unicast_src_ip", "mcast_src_ip",
                "mcast_dst_ip", "vrrp_mcast_group4", "vrrp_mcast_group6", "vrrp_strict", "vrrp_version",
                "vrrp_skip_check_adv_addr", "check_unicast_src", "router_id", "lvs_id", "unicast_ttl");
        put(all, NEEDLESS, "garp_master_refresh_repeat", "garp_lower_prio_delay", "garp_lower_prio_repeat",
                "garp_group", "garp_extra_if", "vrrp_garp_interval", "vrrp_gna_interval",
                "vrrp_garp_master_refresh_repeat",
                "vrrp_garp_lower_prio_delay", "vrrp_garp_lower_prio_repeat");
        put(all, "the address has the MAC address of its interface, and is announced to the neighbours",
                "use_vmac",
                "use_vmac_addr", "vmac_xmit_base", "use_ipvlan");
        put(all, "no script is called when two masters meet", "notify_master_rx_lower_pri");
        put(all, "run the program that reads the pipe as a clone of ocf:quorate:anything",
                "notify_fifo_script",
                "vrrp_notify_fifo_script");
        put(all, MAIL, "notification_email_from", "smtp_server", "smtp_connect_timeout", "smtp_helo_name");
        put(all, "run quorated in that namespace: NetworkNamespacePath= in its unit", "net_namespace");
        put(all, NEEDLESS, "enable_script_security", "vrrp_priority", "checker_priority", "vrrp_no_swap",
                "checker_no_swap", "vrrp_rt_priority", "checker_rt_priority", "process_names",
                "max_auto_priority",
                "dynamic_interfaces", "accept", "no_accept", "promote_secondaries", "track_src_ip",
                "log_unknown_vrids",
                "use_pid_dir", "linkbeat_use_polling", "skip_check_adv_addr", "strict_mode",
                "higher_prio_send_advert", "lower_prio_no_advert", "vrrp_higher_prio_send_advert",
                "vrrp_lower_prio_no_advert", "old_unicast_checksum", "kernel_rx_buf_size");
        return all;
    }

    private static void put(Map<String, String> all, String instead, String... keywords) {
        for (var keyword : keywords) {
            all.put(keyword, instead);
        }
    }

    static void report(List<NodeConf> machines, ImportProblems findings) {
        var harmless = new TreeSet<String>();
        machines.forEach(machine -> report(machine, harmless, findings));
        if (!harmless.isEmpty()) {
            findings.note("not needed here: " + String.join(", ", harmless));
        }
    }

    private static void report(NodeConf machine, Set<String> harmless, ImportProblems findings) {
        var lines = new LinkedHashMap<String, List<Word>>();
        for (var statement : machine.statements()) {
            note(statement, lines);
            if (Set.of("vrrp_instance", "vrrp_sync_group", "global_defs")
                    .contains(statement.keyword().text())) {
                statement.block().forEach(line -> note(line, lines));
            }
        }
        boolean isMailed = machine.statements().stream().anyMatch(
                block -> block.has("smtp_alert") || block.has("smtp_alert_vrrp"));
        lines.keySet().stream().filter(keyword -> NEEDLESS.equals(INSTEAD.get(keyword))
                || (!isMailed && MAIL.equals(INSTEAD.get(keyword)))).forEach(harmless::add);
        lines.keySet().removeAll(harmless);
        lines.forEach((keyword, words) -> findings.leaveOut(words.getFirst(), "'" + keyword + "' is left out"
                + (words.size() == 1 ? "" : " here and in " + others(words)) + ": " + instead(keyword)));
    }

    private static String others(List<Word> words) {
        return words.size() == 2
                ? "line " + words.getLast().line()
                : words.size() - 1 + " more lines, the last " + words.getLast().line();
    }

    private static void note(Statement statement, Map<String, List<Word>> lines) {
        if (!READ.contains(statement.keyword().text())) {
            lines.computeIfAbsent(statement.keyword().text(), _ -> new ArrayList<>())
                    .add(statement.keyword());
        }
    }

    private static String instead(String keyword) {
        var known = INSTEAD.get(keyword);
        if (known != null) {
            return known;
        }
        var all = new ArrayList<>(INSTEAD.keySet());
        all.addAll(READ);
        return "it is not known here" + Suggestion.hint(keyword, all);
    }
}
