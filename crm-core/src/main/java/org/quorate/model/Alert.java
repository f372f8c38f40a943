package org.quorate.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.model.text.Durations;

/**
 * An alert agent with one of its recipients (Pacemaker Explained, "Alerts").
 *
 * @param recipient empty if the alert has no recipient
 * @param select the kinds of events to send, as elements such as {@code select_nodes}
 */
public record Alert(String id, String path, String recipient, Map<String, String> parameters,
        Map<String, String> meta, List<OpaqueElement> select) {

    /** The enabled alerts. The values of a recipient override those of its alert. */
    public static List<Alert> of(Configuration configuration) {
        return configuration.extras().elements().stream().filter(kept -> kept.name().equals("alerts"))
                .flatMap(section -> children(section, "alert")).flatMap(alert -> {
                    var recipients = children(alert, "recipient").toList();
                    return (recipients.isEmpty()
                            ? Stream.of(OpaqueElement.of("recipient"))
                            : recipients.stream())
                            .map(recipient -> read(alert, recipient));
                }).filter(alert -> OptionKind.isTrue(alert.meta.getOrDefault("enabled", "true"))).toList();
    }

    private static Alert read(OpaqueElement alert, OpaqueElement recipient) {
        return new Alert(alert.attribute("id").orElse(""), alert.attribute("path").orElse(""),
                recipient.attribute("value").orElse(""), values("instance_attributes", alert, recipient),
                values("meta_attributes", alert, recipient),
                children(alert, "select").flatMap(select -> select.children().stream()).toList());
    }

    private static Stream<OpaqueElement> children(OpaqueElement parent, String name) {
        return parent.children().stream().filter(child -> child.name().equals(name));
    }

    private static Map<String, String> values(String kind, OpaqueElement... owners) {
        var values = new TreeMap<String, String>();
        Stream.of(owners).flatMap(owner -> children(owner, kind)).flatMap(set -> children(set, "nvpair"))
                .forEach(pair -> pair.attribute("name")
                        .ifPresent(name -> values.put(name, pair.attribute("value").orElse(""))));
        return values;
    }

    /**
     * Whether the alert selects the event, which is given as the variables for an alert agent. By default,
     * all events but attribute changes are selected. Quorum and lapses count among the nodes' events.
     */
    public boolean wants(Map<String, String> event) {
        var own = event.getOrDefault("kind", "");
        if (own.equals("incident") && !takesIncidents()) {
            return false;
        }
        var kind = switch (own) {
            case "quorum", "lapse" -> "node";
            case "blocked" -> "resource";
            case "incident" -> event.getOrDefault("rsc", "").isEmpty() ? "node" : "resource";
            default -> own;
        };
        return select.isEmpty()
                ? !kind.equals("attribute")
                : select.stream().filter(one -> one.name().startsWith("select_" + kind))
                        .anyMatch(one -> one.children().isEmpty() || one.children().stream()
                                .anyMatch(named -> named.attribute("name").orElse("")
                                        .equals(event.get("attribute_name"))));
    }

    /** Pacemaker's agents would send a message about an unknown kind, so only ours take them by default. */
    public boolean takesIncidents() {
        boolean isForPeople = path.endsWith("/alerts/mail") || path.endsWith("/alerts/webhook");
        return OptionKind.isTrue(meta.getOrDefault("incidents", Boolean.toString(isForPeople)));
    }

    /** The time after which the agent is killed, in (0 s, 1 h]. The default is 30 s. */
    public Duration timeout() {
        return Durations.parse(meta.getOrDefault("timeout", ""))
                .filter(time -> time.isPositive() && time.compareTo(Duration.ofHours(1)) <= 0)
                .orElse(Duration.ofSeconds(30));
    }
}
