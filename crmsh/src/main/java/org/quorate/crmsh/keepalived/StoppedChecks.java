package org.quorate.crmsh.keepalived;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;
import org.quorate.crmsh.lint.MachineFacts;

/**
 * Finds a node's notify scripts that stop a service which the same node checks. A node whose check recovers
 * is told BACKUP before MASTER, so such a script makes the check fail again.
 */
record StoppedChecks(NodeConf machine, MachineFacts files) {

    private static final String NAME = "([\\w@-]+)";
    private static final Pattern STOP = Pattern.compile("(?m)^[^#\\n]*?\\b(?:systemctl\\s+stop\\s+" + NAME
            + "|(?:service\\s+|init\\.d/)" + NAME + "\\s+stop|(?:killall|pkill)(?:\\s+-\\w+)*\\s+" + NAME
            + ")");

    void report(ImportProblems findings) {
        var calls = Stream.concat(machine.all("vrrp_instance"), machine.all("vrrp_sync_group"))
                .flatMap(block -> Stream.concat(block.value("notify_backup").stream(),
                        block.value("notify").stream()));
        for (var call : calls.toList()) {
            for (var service : stoppedBy(call)) {
                checksOf(service).forEach(check -> findings.leaveOut(call, warning(service, check)));
            }
        }
    }

    private static String warning(String service, Statement check) {
        return "this script stops " + service + ", which '" + check.name() + "' checks. A node that recovers "
                + "is told BACKUP before MASTER, so the address can move back and forth; let " + service
                + " run on a backup too";
    }

    private List<String> stoppedBy(Word call) {
        return texts(call).flatMap(text -> STOP.matcher(text).results())
                .flatMap(stop -> IntStream.rangeClosed(1, stop.groupCount()).mapToObj(stop::group))
                .filter(Objects::nonNull).filter(service -> !service.equals("keepalived")).distinct()
                .toList();
    }

    private Stream<Statement> checksOf(String service) {
        var named = Pattern.compile("(?<![\\w-])" + Pattern.quote(service) + "(?![\\w-])").asPredicate();
        return Stream.concat(machine.all("vrrp_script"), machine.all("vrrp_track_process"))
                .filter(check -> check.value("script").or(() -> check.value("process")).stream()
                        .flatMap(this::texts).anyMatch(named));
    }

    private Stream<String> texts(Word command) {
        return Stream.concat(Stream.of(command.text()),
                ScriptCommands.text(command, machine, files).stream());
    }
}
