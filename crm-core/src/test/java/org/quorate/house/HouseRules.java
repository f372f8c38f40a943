package org.quorate.house;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethodWhere;
import static com.tngtech.archunit.lang.conditions.ArchConditions.onlyDependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The dependency rules of docs/design/architecture.md, for crm-core. */
final class HouseRules {

    static final String ROOT = "org.quorate.";

    /**
     * The packages that each pure package may use. The value types of {@code org.quorate.membership} are
     * always allowed.
     */
    private static final Map<String, Set<String>> PURE = new TreeMap<>(Map.ofEntries(
            Map.entry("model", Set.of()),
            Map.entry("rules", Set.of("model")),
            Map.entry("agent", Set.of("model")),
            Map.entry("cib", Set.of("model")),
            Map.entry("policy", Set.of("model", "rules", "cib", "state")),
            Map.entry("state", Set.of("model", "rules", "agent")),
            Map.entry("transition", Set.of("model", "rules", "agent", "state")),
            Map.entry("decision", Set.of("model", "rules", "agent", "state", "transition", "cib", "policy")),
            Map.entry("history", Set.of("model", "rules", "agent", "state", "transition", "decision")),
            Map.entry("dc", Set.of("model", "rules", "agent", "state", "transition", "decision")),
            Map.entry("status", Set.of("model", "state")),
            Map.entry("display", Set.of("model", "agent", "state", "status")),
            Map.entry("language", Set.of("model", "agent", "cib")),
            Map.entry("drawing", Set.of("model", "language", "policy")),
            Map.entry("access", Set.of("model", "state", "cib")),
            Map.entry("metrics", Set.of("model", "rules", "state", "status", "history")),
            Map.entry("pair", Set.of("model", "rules", "agent", "state", "decision")),
            Map.entry("witness", Set.of("model", "agent", "state", "decision")),
            Map.entry("node", Set.of("model", "rules", "agent", "state", "transition", "decision")),
            Map.entry("pacemaker",
                    Set.of("model", "rules", "agent", "state", "transition", "cib", "policy", "decision",
                            "status"))));

    /** The other edge packages that each edge package may use. */
    private static final Map<String, Set<String>> EDGES = new TreeMap<>(
            Map.of("codec", Set.of(), "executor", Set.of(), "api", Set.of("codec")));

    private static final Set<String> CLOCKS_AND_CHANCE = Set.of("java.lang.System.nanoTime",
            "java.lang.System.currentTimeMillis", "java.lang.System.getenv", "java.lang.System.getProperty",
            "java.lang.System.exit", "java.lang.Math.random", "java.util.UUID.randomUUID",
            "java.time.Instant.now", "java.time.LocalDate.now", "java.time.LocalTime.now",
            "java.time.LocalDateTime.now", "java.time.ZonedDateTime.now", "java.time.OffsetDateTime.now",
            "java.time.ZoneId.systemDefault", "java.util.Locale.getDefault", "java.util.TimeZone.getDefault",
            "java.lang.Object.wait", "java.lang.Object.notify", "java.lang.Object.notifyAll",
            "java.util.Collection.parallelStream");

    /** The crm language holds XML, so a pure package has the parser. It reads only an array of bytes. */
    private static final DescribedPredicate<JavaClass> XML_READER = DescribedPredicate.describe("XmlReader",
            type -> type.getName().matches("org\\.quorate\\.cib\\.XmlReader(\\$.*)?"));

    private HouseRules() {}

    static List<ArchRule> all() {
        return Stream.of(
                PURE.entrySet().stream().map(entry -> arrows(entry.getKey(), entry.getValue())),
                PURE.keySet().stream().map(HouseRules::noEffects),
                PURE.keySet().stream().map(HouseRules::noClocks),
                EDGES.entrySet().stream().map(entry -> edge(entry.getKey(), entry.getValue())),
                Stream.of("api", "daemon", "executor", "model", "state").map(HouseRules::noCyclesWithin),
                Stream.of(jackson(), oldEntries(), zlib(), xml(), membershipAdapters(), noCycles(),
                        isolation()))
                .flatMap(rules -> rules).toList();
    }

    private static ArchRule arrows(String name, Set<String> below) {
        var seen = Stream.concat(
                Stream.of("java..", "org.jspecify..", "org.pcollections..", ROOT + "membership",
                        ROOT + name + ".."),
                below.stream().map(other -> ROOT + other + ".."));
        return classes().that(liveIn(name).and(DescribedPredicate.not(XML_READER)))
                .should(onlyDependOnClassesThat(resideInAnyPackage(seen.toArray(String[]::new))))
                .as("pure package " + name
                        + " sees only java, immutable collections, the values of membership and " + below)
                .allowEmptyShould(true);
    }

    private static ArchRule noEffects(String name) {
        return noClasses().that(liveIn(name).and(DescribedPredicate.not(XML_READER))).should()
                .dependOnClassesThat(doEffects())
                .as("pure package " + name + " does no I/O, starts no thread and uses no randomness")
                .allowEmptyShould(true);
    }

    private static ArchRule noClocks(String name) {
        return noClasses().that(liveIn(name)).should(callMethodWhere(readClocksOrChance()))
                .as("pure package " + name + " reads no clock, chance or environment")
                .allowEmptyShould(true);
    }

    private static ArchRule edge(String name, Set<String> others) {
        var unseen = Stream.concat(Stream.of("daemon"), EDGES.keySet().stream())
                .filter(other -> !other.equals(name) && !others.contains(other))
                .map(other -> ROOT + other + "..");
        return noClasses().that(liveIn(name)).should()
                .dependOnClassesThat(resideInAnyPackage(unseen.toArray(String[]::new)))
                .as("edge " + name + " sees pure packages and of the edges only " + others)
                .allowEmptyShould(true);
    }

    private static ArchRule jackson() {
        return noClasses().that().resideOutsideOfPackage(ROOT + "codec..").should()
                .dependOnClassesThat(resideInAnyPackage("tools.jackson..", "com.fasterxml.."))
                .as("only codec imports Jackson");
    }

    private static ArchRule oldEntries() {
        return noClasses().that().resideOutsideOfPackage(ROOT + "state..").and()
                .doNotHaveSimpleName("StateCodec").should().dependOnClassesThat().haveSimpleName("RuleChange")
                .as("only state knows the rules of old entries");
    }

    /** The daemon reads a {@code SavedFile} only before it has a lease. */
    private static ArchRule zlib() {
        return noClasses().that().haveNameNotMatching(".*\\.(OffHeapZlib|Compression)(\\$.*)?").should()
                .dependOnClassesThat().haveNameMatching("java\\.util\\.zip\\.(?!CRC32).*")
                .as("no compression holds up the garbage collector");
    }

    private static ArchRule xml() {
        return noClasses()
                .that(DescribedPredicate
                        .not(resideInAnyPackage(ROOT + "codec..", ROOT + "executor..").or(XML_READER)))
                .should()
                .dependOnClassesThat(resideInAnyPackage("javax.xml..", "org.xml..", "org.w3c.."))
                .as("only XmlReader, codec, and executor for the metadata agents print, import XML parsers");
    }

    private static ArchRule membershipAdapters() {
        return noClasses()
                .that(DescribedPredicate.not(resideInAnyPackage(ROOT + "daemon..", ROOT + "membership..")))
                .should()
                .dependOnClassesThat(resideInAnyPackage(ROOT + "membership.*..", "org.apache.ratis..")
                        .and(DescribedPredicate.not(
                                resideInAnyPackage(ROOT + "membership.libc", ROOT + "membership.priority"))))
                .as("only daemon knows how membership is made: heartbeat, ratis and their assembly");
    }

    private static ArchRule isolation() {
        return noClasses().that(liveIn("node.isolation")).should().dependOnClassesThat()
                .resideInAPackage(ROOT + "node").as("node.isolation does not depend on node");
    }

    private static ArchRule noCyclesWithin(String name) {
        return slices().matching(ROOT + name + ".(*)..").should().beFreeOfCycles();
    }

    private static ArchRule noCycles() {
        return slices().matching(ROOT + "(*)..").should().beFreeOfCycles();
    }

    private static DescribedPredicate<JavaClass> liveIn(String name) {
        return resideInAnyPackage(ROOT + name + "..");
    }

    private static DescribedPredicate<JavaClass> doEffects() {
        return resideInAnyPackage("java.io..", "java.net..", "java.nio.file..", "java.nio.channels..",
                "java.lang.foreign..", "org.slf4j..")
                .or(DescribedPredicate.describe("concurrency other than TimeUnit",
                        type -> type.getPackageName().startsWith("java.util.concurrent")
                                && !type.getName().startsWith("java.util.concurrent.TimeUnit")))
                .or(DescribedPredicate.describe("threads, processes, chance",
                        type -> Set.of("java.lang.Thread", "java.lang.ProcessBuilder", "java.lang.Process",
                                "java.lang.ProcessHandle", "java.lang.Runtime", "java.lang.ThreadLocal",
                                "java.util.Random", "java.security.SecureRandom", "java.util.Timer")
                                .contains(type.getName())))
                .as("do effects");
    }

    private static DescribedPredicate<JavaMethodCall> readClocksOrChance() {
        return DescribedPredicate.describe("reads a clock, chance or the environment",
                call -> CLOCKS_AND_CHANCE.contains(call.getTargetOwner().getName() + "." + call.getName())
                        || (call.getTargetOwner().getName().equals("java.time.Clock")
                                && call.getName().startsWith("system")));
    }
}
