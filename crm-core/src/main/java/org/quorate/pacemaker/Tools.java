package org.quorate.pacemaker;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/** Runs Pacemaker's commands by name. */
public final class Tools {

    /** The version of Pacemaker that these commands emulate. It matches the feature set that agents get. */
    public static final String VERSION = "2.1.7";

    @FunctionalInterface
    private interface Work {

        ToolStep step(Given given, Files files);
    }

    private record Tool(OptionParser options, Work work) {}

    private static final Map<String, Tool> TOOLS = new TreeMap<>(Map.ofEntries(
            entry("attrd_updater", AttrdUpdater.OPTIONS, ofCluster(AttrdUpdater::run)),
            entry("cibadmin", CibAdmin.OPTIONS, CibAdmin::run),
            entry("corosync-cfgtool", CorosyncTools.CFGTOOL, CorosyncTools::links),
            entry("corosync-cmapctl", CorosyncTools.CMAPCTL, CorosyncTools::keys),
            entry("corosync-quorumtool", CorosyncTools.QUORUMTOOL, CorosyncTools::quorum),
            entry("crm_attribute", CrmAttribute.OPTIONS, CrmAttribute::attribute),
            entry("crm_diff", CrmDiff.OPTIONS, CrmDiff::run),
            entry("crm_failcount", CrmFailcount.OPTIONS, ofCluster(CrmFailcount::run)),
            entry("crm_master", CrmAttribute.MASTER_OPTIONS, CrmAttribute::master),
            entry("crm_mon", CrmMon.OPTIONS, CrmMon::run),
            entry("crm_node", CrmNode.OPTIONS, ofCluster(CrmNode::run)),
            entry("crm_resource", CrmResource.OPTIONS, CrmResource::run),
            entry("crm_simulate", CrmSimulate.OPTIONS, CrmSimulate::run),
            entry("crm_ticket", CrmTicket.OPTIONS, ofCluster(CrmTicket::run)),
            entry("crm_verify", CrmVerify.OPTIONS, CrmVerify::run),
            entry("crmadmin", CrmAdmin.OPTIONS, ofCluster(CrmAdmin::run)),
            entry("pacemaker-based", CommonOptions.parser(), MetadataXml::ofDaemon),
            entry("pacemaker-controld", CommonOptions.parser(), MetadataXml::ofDaemon),
            entry("pacemaker-fenced", CommonOptions.parser(), MetadataXml::ofDaemon),
            entry("pacemaker-schedulerd", CommonOptions.parser(), MetadataXml::ofDaemon),
            entry("pacemakerd", CommonOptions.parser(), (_, _) -> {
                throw new Refused(CrmExit.NOT_IMPLEMENTED, "the daemon is quorated; only --version works");
            }), entry("stonith_admin", StonithAdmin.OPTIONS, StonithAdmin::run)));

    /** The commands that only name what does their job. */
    private static final Map<String, String> REPLACED = Map.of("crm_standby",
            "crm node standby NODE, or crm node online NODE", "crm_rule", "crm resource why RESOURCE",
            "cibsecret", "crm resource secret RESOURCE set PARAMETER");

    private static Map.Entry<String, Tool> entry(String name, OptionParser options, Work work) {
        return Map.entry(name, new Tool(options, work));
    }

    private static Work ofCluster(BiFunction<Given, LocalCluster, ToolStep> work) {
        return (given, files) -> work.apply(given, files.cluster());
    }

    private Tools() {}

    /**
     * Runs a command. After {@link ToolStep.Reads}, call it again with the file. If its change conflicts with
     * another, call it again with the newer cluster state.
     */
    public static ToolStep run(Invocation call, LocalCluster cluster, Surroundings around) {
        try {
            var tool = TOOLS.get(call.command());
            if (tool == null) {
                throw new Refused(CrmExit.NOT_IMPLEMENTED, REPLACED.containsKey(call.command())
                        ? "Quorate does not have this command; use: " + REPLACED.get(call.command())
                        : "there is no such command");
            }
            var given = tool.options().parse(call.arguments());
            if (given.has("version")) {
                return ToolStep.Says.out("Pacemaker " + VERSION + "\nas emulated by Quorate");
            }
            if (given.has("help") || given.has("help-all")) {
                return ToolStep.Says.out(call.command() + " supports: " + tool.options().help());
            }
            return onlyInFile(call, tool.work().step(given, new Files(call, cluster, around)));
        } catch (Files.Wanted wanted) {
            return new ToolStep.Reads(wanted.path());
        } catch (OptionParser.Misuse misuse) {
            return failed(call, CrmExit.USAGE, String.valueOf(misuse.getMessage()));
        } catch (Refused refused) {
            return failed(call, refused.exit(), String.valueOf(refused.getMessage()));
        }
    }

    /** With {@code CIB_file} set, a command must not change the live cluster. */
    private static ToolStep onlyInFile(Invocation call, ToolStep step) {
        var changesCluster = switch (step) {
            case ToolStep.Edits _,ToolStep.Submits _,ToolStep.Attributes _,ToolStep.Fences _ -> true;
            case ToolStep.Settles(var change, _, _) -> change.isPresent();
            case ToolStep.Says _,ToolStep.Reads _,ToolStep.Writes _,ToolStep.WritesFirst _ -> false;
        };
        if (changesCluster && call.variable("CIB_file").isPresent()) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED,
                    "this changes the running cluster, and CIB_file says to work on a file");
        }
        return step;
    }

    /** The result of a failed command, with a one-line error. */
    public static ToolStep.Says failed(Invocation call, CrmExit exit, String why) {
        return new ToolStep.Says(exit, "", call.command() + ": " + why + "\n");
    }
}
