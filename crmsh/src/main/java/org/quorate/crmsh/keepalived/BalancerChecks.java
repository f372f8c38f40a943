package org.quorate.crmsh.keepalived;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.crmsh.imported.Word;

/** Translates a check that the balancer can run itself: the same port or page on all real servers. */
record BalancerChecks(ImportProblems findings) {

    private static final int LONGEST = 60;

    /** The check as balancer parameters, or empty if the balancer cannot run it. */
    Optional<Map<String, String>> of(Statement service) {
        var servers = service.all("real_server").toList();
        var first = servers.getFirst();
        if (service.has("virtualhost") || !servers.stream().allMatch(server -> isPlain(server)
                && kind(server).equals(kind(first)) && otherPort(server).equals(otherPort(first)))) {
            return Optional.empty();
        }
        var parameters = new TreeMap<>(Map.of("check", kind(first)));
        for (var check : ServerChecks.checkers(first)) {
            otherPort(first).ifPresent(_ -> parameters.put("check_port",
                    Integer.toString(findings.whole(check, "connect_port", 80, 1, 65_535))));
            check.last("connect_timeout").ifPresent(_ -> parameters.put("check_timeout",
                    Integer.toString(findings.whole(check, "connect_timeout", 5, 1, LONGEST))));
            fall(check, findings).ifPresent(fall -> parameters.put("fall", fall));
        }
        return Optional.of(parameters);
    }

    /** The failure threshold: the first failure plus the retries. */
    static Optional<String> fall(Statement check, ImportProblems findings) {
        var retries = check.has("nb_get_retry") ? "nb_get_retry" : "retry";
        return check.last(retries).map(_ -> Integer.toString(findings.whole(check, retries, 1, 0, 999) + 1));
    }

    private static Optional<String> otherPort(Statement server) {
        return ServerChecks.checkers(server).stream().flatMap(check -> check.value("connect_port").stream())
                .map(Word::text).filter(port -> !server.text().endsWith(" " + port)).findFirst();
    }

    private static boolean isPlain(Statement server) {
        var checks = ServerChecks.checkers(server);
        return checks.size() <= 1 && !server.has("virtualhost")
                && (checks.isEmpty() || server.arguments().size() > 1 || otherPort(server).isPresent())
                && checks.stream().allMatch(check -> (check.is("TCP_CHECK") || check.is("HTTP_GET"))
                        && !check.has("connect_ip") && !check.has("virtualhost")
                        && check.all("url").count() <= 1
                        && check.all("url").flatMap(url -> url.block().stream())
                                .allMatch(line -> line.is("path")
                                        || (line.is("status_code") && line.text().equals("200"))));
    }

    private static String kind(Statement server) {
        return server.last("HTTP_GET")
                .map(page -> page.last("url").flatMap(url -> url.value("path")).map(Word::text)
                        .filter(path -> path.startsWith("/")).orElse("/"))
                .orElse(server.has("TCP_CHECK") ? "tcp" : "none");
    }
}
