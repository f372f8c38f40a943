package org.quorate.pacemaker;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.quorate.cib.Cib;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.text.Suggestion;
import org.quorate.policy.Policy;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Location;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.input.Constraints;
import org.quorate.status.Places;
import org.quorate.status.ResourceLine;

/** What runs where, as Pacemaker reads it from a CIB. */
record Report(Cluster cluster) {

    private static final DateTimeFormatter CTIME = DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy",
            Locale.US);

    static Report of(Cib cib, Instant now) {
        return new Report(Policy.read(cib, now));
    }

    /** The live cluster. Roles and health are those of the status, whatever the histories suggest. */
    static Report of(LocalCluster live) {
        var report = of(LiveCib.of(live), live.now());
        for (var primitive : report.cluster().primitives()) {
            var places = Places.of(live.state(), new ResourceId(name(primitive)), _ -> false).stream()
                    .filter(place -> primitive.active().stream()
                            .anyMatch(node -> node.name().equals(place.node())))
                    .toList();
            if (!places.isEmpty()) {
                primitive.status().role(places.getFirst().role());
                primitive.status().failed(!primitive.status().isFailureIgnored()
                        && places.stream().anyMatch(place -> place.health() != ResourceLine.Health.SOUND));
            }
        }
        return report;
    }

    /** A time as ctime(3) writes it. */
    static String time(Instant at, ZoneId zone) {
        return CTIME.format(at.atZone(zone));
    }

    /** When the configuration last changed. Quorate's CIB has that in UTC, and Pacemaker's in local time. */
    String lastChange(ZoneId zone) {
        var written = cluster.cib().root().attribute("cib-last-written", "");
        return written.isEmpty() || !cluster.cib().isOfQuorate()
                ? written
                : time(LocalDateTime.parse(written, CTIME).toInstant(ZoneOffset.UTC), zone);
    }

    Optional<Node> dc() {
        return cluster.nodes().stream().filter(node -> node.is(Node.Flag.DC)).findFirst();
    }

    String option(String name, String otherwise) {
        return cluster.cib().section("crm_config").tree()
                .filter(pair -> pair.attribute("name", "").equals(name))
                .map(pair -> pair.attribute("value", "")).findFirst()
                .filter(_ -> !cluster.cib().isOfQuorate()).orElse(otherwise);
    }

    long count(Predicate<Primitive> which) {
        return cluster.primitives().stream()
                .filter(primitive -> !primitive.is(Flag.REMOVED) || isActive(primitive)).filter(which)
                .count();
    }

    static boolean isDisabled(ScheduledResource resource) {
        return resource.meta("target-role").flatMap(Role::parse).filter(Role.STOPPED::equals).isPresent();
    }

    static boolean isActive(ScheduledResource resource) {
        return resource.primitives().stream().anyMatch(primitive -> !primitive.active().isEmpty());
    }

    /** The attributes that crm_mon shows. */
    static SortedMap<String, String> attributes(Node node) {
        var shown = new TreeMap<>(node.attributes());
        shown.keySet().removeIf(
                name -> name.matches("#.*|fail-count-.*|last-failure-.*|shutdown|terminate|standby"));
        return shown;
    }

    /** The worst of a node's health attributes, as a colour. A negative score is red, and 0 is yellow. */
    String health(Node node) {
        if (cluster.options().value("node-health-strategy").equalsIgnoreCase("none")) {
            return "green";
        }
        var values = node.attributes().entrySet().stream().filter(pair -> pair.getKey().startsWith("#health"))
                .map(pair -> pair.getValue().toLowerCase(Locale.ROOT)).toList();
        if (values.stream().anyMatch(value -> value.equals("red") || value.startsWith("-"))) {
            return "red";
        }
        return values.contains("yellow") || values.contains("0") ? "yellow" : "green";
    }

    /** A node on which a location forbids a resource. */
    record Ban(Location location, Node node, Score score) {}

    /** Call this once. */
    List<Ban> bans() {
        Constraints.read(cluster);
        return cluster.locations().stream().flatMap(location -> location.scores().entrySet().stream()
                .filter(score -> score.getValue().compareTo(Score.ZERO) < 0)
                .map(score -> new Ban(location, score.getKey(), score.getValue()))).toList();
    }

    /** A role on a node. */
    record Place(Node node, Role role) {}

    /** The resources of that name. Anonymous clone instances match the name without a number. */
    List<ScheduledResource> named(String name) {
        var found = new ArrayList<ScheduledResource>();
        cluster.resources().forEach(resource -> addNamed(resource, name, found));
        if (found.isEmpty()) {
            var names = new ArrayList<String>();
            cluster.resources().forEach(resource -> names.add(resource.id()));
            cluster.primitives().forEach(primitive -> names.add(name(primitive)));
            throw new Refused(CrmExit.NO_SUCH,
                    "there is no resource '" + name + "'" + Suggestion.hint(name, names));
        }
        return found;
    }

    private static void addNamed(ScheduledResource resource, String name, List<ScheduledResource> found) {
        if (resource.id().equals(name) || name(resource).equals(name)) {
            found.add(resource);
            return;
        }
        resource.children().forEach(child -> addNamed(child, name, found));
    }

    /** An anonymous clone instance is shown without its number, as its agent sees it. */
    static String name(ScheduledResource resource) {
        return resource.is(Flag.UNIQUE) || resource.parent().isEmpty()
                ? resource.id()
                : ScheduledResource.withoutNumber(resource.id());
    }

    /** The nodes and roles in which a resource or its descendants are active. */
    static List<Place> places(ScheduledResource resource) {
        var places = new ArrayList<Place>();
        for (var primitive : resource.primitives()) {
            for (var node : primitive.active()) {
                if (places.stream().noneMatch(place -> place.node() == node)) {
                    places.add(new Place(node, role(primitive)));
                }
            }
        }
        return places;
    }

    /**
     * A pending promote shows as unpromoted, because the promoting agent checks whether any instance is
     * promoted.
     */
    static Role role(Primitive primitive) {
        return (primitive.status().role() == Role.STARTED
                || primitive.status().pendingTask().equals("promote"))
                && isInPromotable(primitive)
                        ? Role.UNPROMOTED
                        : primitive.status().role();
    }

    /** The role, or what is being done to change it. */
    static String state(Primitive primitive) {
        return switch (primitive.status().pendingTask()) {
            case "start" -> "Starting";
            case "stop" -> "Stopping";
            case "promote" -> "Promoting";
            case "demote" -> "Demoting";
            case "migrate_to", "migrate_from" -> "Migrating";
            default -> role(primitive).word();
        };
    }

    private static boolean isInPromotable(ScheduledResource resource) {
        return resource.parent()
                .map(parent -> parent.is(Flag.PROMOTABLE) || isInPromotable(parent)).orElse(false);
    }

    /** The agent's full name, such as {@code ocf:heartbeat:IPaddr2} or {@code systemd:nginx}. */
    static String agent(Primitive primitive) {
        return primitive.agentClass() + ":"
                + (primitive.provider().isEmpty() ? "" : primitive.provider() + ":") + primitive.agentType();
    }

}
