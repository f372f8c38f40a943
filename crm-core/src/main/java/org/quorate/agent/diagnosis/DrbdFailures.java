package org.quorate.agent.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains a failed operation of {@code ocf:linbit:drbd} from the output of the agent and DRBD's tools. */
public final class DrbdFailures {

    private static final Pattern UNREADABLE = Pattern
            .compile("(\\S+:\\d+): (Parse error: [^\\n]*)(?:\\n\\s*([^\\n]*))?");

    /** An output pattern and its explanation. The first match wins. */
    private record Sign(Pattern written, BiFunction<DrbdFacts, Matcher, String> means) {}

    private static final List<Sign> SIGNS = List.of(
            sign("Module drbd not found|Cannot load the drbd module|kernel \\(module\\) not available",
                    DrbdFailures::module),
            sign("not found in configuration file", DrbdFailures::definition),
            sign("open\\((\\S+)\\) failed: Device or resource busy", DrbdFailures::diskInUse),
            sign("open\\((\\S+)\\) failed: ([^\\n]+)", DrbdFailures::noDisk),
            sign("No valid meta data found", DrbdFailures::noMetadata),
            sign("Device is held open by someone", DrbdFailures::deviceInUse),
            sign("Need access to UpToDate data",
                    (facts, _) -> "DRBD " + facts.name() + " cannot be promoted on "
                            + facts.node() + ": its disk there is not UpToDate. To get the data, "
                            + facts.withoutTheOthers()),
            sign("Multiple primaries not allowed", DrbdFailures::otherPrimary));

    private DrbdFailures() {}

    private static Sign sign(String written, BiFunction<DrbdFacts, Matcher, String> means) {
        return new Sign(Pattern.compile(written), means);
    }

    /** What is wrong, on which node, and what to type. Empty if the output matches no known pattern. */
    public static Optional<String> of(String output, DrbdFacts facts) {
        for (var sign : SIGNS) {
            var found = sign.written().matcher(output);
            if (found.find()) {
                return Optional.of(sign.means().apply(facts, found));
            }
        }
        return Optional.empty();
    }

    private static String module(DrbdFacts facts, Matcher found) {
        return "the kernel of " + facts.node()
                + " has no module drbd. Type there: 'modprobe drbd'; if it is not"
                + " found, install it for the kernel that 'uname -r' names, or reboot after an update of the"
                + " kernel; then type " + facts.again();
    }

    private static String definition(DrbdFacts facts, Matcher found) {
        var unreadable = UNREADABLE.matcher(facts.definition());
        if (unreadable.find()) {
            return "DRBD's files on " + facts.node() + " cannot be read: " + unreadable.group(1) + ": "
                    + unreadable.group(2)
                    + (unreadable.group(3) == null ? "" : " " + unreadable.group(3))
                    + ". Fix that line, test with 'drbdadm dump " + facts.name() + "', then type "
                    + facts.again();
        }
        var file = "/etc/drbd.d/" + facts.name() + ".res";
        return facts.node() + " has no definition of DRBD " + facts.name() + " with a section 'on "
                + facts.node()
                + "' (as 'uname -n' prints it there). All machines need the same file: type on one"
                + " that has it 'scp " + file + " " + facts.node() + ":" + file + "', then " + facts.again();
    }

    private static String diskInUse(DrbdFacts facts, Matcher found) {
        var disk = found.group(1);
        return "the disk " + disk + " under DRBD " + facts.name() + " is in use on " + facts.node()
                + " by something else. Type there: 'lsblk " + disk + "; fuser -vm " + disk
                + "' to find the user; stop it (if it is mounted: 'umount " + disk + "'), then type "
                + facts.again();
    }

    private static String noDisk(DrbdFacts facts, Matcher found) {
        return "the disk " + found.group(1) + " under DRBD " + facts.name() + " cannot be opened on "
                + facts.node() + ": " + found.group(2) + ". Type there: 'lsblk'; bring the disk back, or name"
                + " the right one in /etc/drbd.d/" + facts.name() + ".res, then type " + facts.again();
    }

    private static String noMetadata(DrbdFacts facts, Matcher found) {
        return "the disk of " + facts.node() + " was not initialized for DRBD " + facts.name()
                + ", or was overwritten. If nothing on it is needed, type there: 'drbdadm create-md "
                + facts.name() + "', then " + facts.again() + "; the data are copied from the other machine";
    }

    private static String deviceInUse(DrbdFacts facts, Matcher found) {
        return "the device of DRBD " + facts.name() + " is in use on " + facts.node()
                + ", by something that the cluster did not start. Type there: 'fuser -vm $(drbdadm sh-dev "
                + facts.name() + ")' to find the user; stop it (if it is mounted: 'umount $(drbdadm sh-dev "
                + facts.name() + ")'), then type " + facts.again();
    }

    private static String otherPrimary(DrbdFacts facts, Matcher found) {
        var other = facts.others().isEmpty() ? "the other machine" : String.join(" or ", facts.others());
        return "DRBD " + facts.name() + " is promoted on " + other + " already, and not by the cluster. Type"
                + " there: 'drbdadm secondary " + facts.name() + "', then " + facts.again();
    }
}
