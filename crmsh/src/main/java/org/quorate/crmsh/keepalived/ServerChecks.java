package org.quorate.crmsh.keepalived;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.agent.check.CheckSettings;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;

/** Creates cloned checks for the real-server checkers that the balancer cannot run itself. */
final class ServerChecks {

    /** The checkers of keepalived. */
    static final List<String> KINDS = List.of("TCP_CHECK", "HTTP_GET", "SSL_GET", "SMTP_CHECK", "MISC_CHECK",
            "PING_CHECK", "UDP_CHECK", "DNS_CHECK", "BFD_CHECK", "FILE_CHECK");
    /** The supported keywords in a checker's block. */
    static final Set<String> READ = Set.of("connect_ip", "connect_port", "connect_timeout", "retry",
            "nb_get_retry",
            "url", "path", "status_code", "digest", "virtualhost", "enable_sni", "helo_name", "host",
            "misc_path",
            "misc_timeout", "user", "payload", "require_reply", "name", "type", "track_file");

    private final ImportedObjects drafts;
    private final ImportProblems findings;
    private final TrackingChecks tracked;
    private final Statement service;
    private final Statement server;
    private final List<NodeName> nodes;

    /** A {@code virtual_server}, and the nodes that have it in this form. */
    record Balanced(Statement block, List<NodeName> nodes) {}

    ServerChecks(ImportedObjects drafts, ImportProblems findings, TrackingChecks tracked, Balanced service,
            Statement server) {
        this.nodes = service.nodes();
        this.drafts = drafts;
        this.findings = findings;
        this.tracked = tracked;
        this.service = service.block();
        this.server = server;
    }

    static List<Statement> checkers(Statement server) {
        return server.block().stream().filter(line -> KINDS.contains(line.keyword().text())).toList();
    }

    /** The node attributes that are 1 while the server works. */
    List<String> attributes() {
        return checkers(server).stream().flatMap(this::of).map(ResourceId::value).toList();
    }

    private Stream<ResourceId> of(Statement check) {
        return switch (check.keyword().text()) {
            case "BFD_CHECK" ->
                tracked.named(Tracked.Kind.BFD, check.value("name").orElse(check.keyword()), nodes).stream();
            case "FILE_CHECK" ->
                tracked.named(Tracked.Kind.FILE, check.value("track_file").orElse(check.keyword()), nodes)
                        .stream();
            case "HTTP_GET", "SSL_GET" -> parts(check, "url").map(url -> made(check, page(check, url)));
            case "SMTP_CHECK" -> parts(check, "host").map(host -> made(check,
                    Map.of("kind", "smtp", "target", place(host), "helo", firstValue("helo_name", check))));
            case "MISC_CHECK" ->
                Stream.of(made(check, Map.of("kind", "script", "target", firstValue("misc_path", check),
                        "user", check.value("user").map(Word::text).orElse(""))));
            case "PING_CHECK" -> Stream.of(made(check, Map.of("kind", "ping", "target", address(check))));
            case "UDP_CHECK" -> Stream.of(made(check, Map.of("kind", "udp", "target", place(check), "payload",
                    firstValue("payload", check).replace(" ", ""), "require_reply",
                    check.has("require_reply") ? "true" : "")));
            case "DNS_CHECK" -> Stream.of(made(check, Map.of("kind", "dns", "target", place(check), "query",
                    firstValue("name", check), "record", firstValue("type", check))));
            default -> Stream.of(made(check, Map.of("kind", "tcp", "target", place(check))));
        };
    }

    private static Stream<Statement> parts(Statement check, String keyword) {
        return check.has(keyword) ? check.all(keyword) : Stream.of(check);
    }

    private Map<String, String> page(Statement check, Statement url) {
        return Map.of("kind", "http", "target",
                (check.is("SSL_GET") ? "https://" : "http://") + place(check) + "/"
                        + firstValue("path", url).replaceFirst("^/", ""),
                "status", firstValue("status_code", url), "digest", firstValue("digest", url),
                "server_name", firstValue("virtualhost", url, check, server, service));
    }

    /** The keyword's value in the first block that has it, or empty. */
    private static String firstValue(String keyword, Statement... blocks) {
        return Stream.of(blocks).flatMap(block -> block.last(keyword).stream()).findFirst()
                .map(Statement::text)
                .orElse("");
    }

    private String address(Statement check) {
        return check.value("connect_ip").or(() -> server.argument(0)).map(Word::text).orElse("");
    }

    private String place(Statement check) {
        var address = address(check);
        return (address.contains(":") ? "[" + address + "]" : address)
                + check.value("connect_port").or(() -> server.argument(1)).map(port -> ":" + port).orElse("");
    }

    private ResourceId made(Statement check, Map<String, String> subject) {
        var parameters = new TreeMap<>(subject);
        parameters.values().removeIf(String::isEmpty);
        parameters.put("timeout",
                findings.seconds(check, check.is("MISC_CHECK") ? "misc_timeout" : "connect_timeout", "5s"));
        BalancerChecks.fall(check, findings).ifPresent(fall -> parameters.put("fall", fall));
        var id = drafts.id(parameters.get("kind") + "-" + server.text().replace(' ', '-'));
        if (CheckSettings.read(id.value(), parameters) instanceof CheckSettings.Read.Wrong(var problems)) {
            problems.forEach(problem -> findings.refuse(check.keyword(), problem.toString()));
        }
        drafts.primitive(id, CheckSettings.AGENT,
                new PerNode(new LinkedHashMap<>(Map.of(nodes.getFirst(), parameters))),
                findings.whole(service, "delay_loop", 2, 1, 3600) + "s");
        drafts.cloned(id, nodes);
        return id;
    }
}
