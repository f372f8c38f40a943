package org.quorate.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.lab.LabNode;

/** Measures what an idle cluster costs. Run no second cluster of a product then: they would share memory. */
final class IdleCost {

    static final String NAME = "nothing happens";
    static final String STATUS = "status";
    static final String MEMORY = "memory";
    static final String PROCESSOR = "processor";
    private static final String SERVING = "with the monitors";

    private static final Duration WARM_UP = Duration.ofSeconds(20);
    /** The JVM compiles a method after 200 calls, and a monitor runs once a second. */
    private static final Duration COMPILING = Duration.ofMinutes(4);
    private static final Duration BRIEF = Duration.ofSeconds(30);
    /** One monitor more or less is 0.17 % of a core in 30 s, and so as much as the products differ. */
    private static final Duration LONG = Duration.ofMinutes(3);

    record OfNode(double percent, double mebibytes) {}

    private IdleCost() {}

    static ComparedEvent event() {
        return new ComparedEvent(NAME, EventGoal.UNTOUCHED, IdleCost::measure).within(
                EventGoal.budget("0.75 of the memory", MEMORY, 0.75),
                EventGoal.budget("twice the processor", PROCESSOR, 2));
    }

    private static void measure(EventScene scene) throws IOException {
        scene.sendClientAway();
        var nodes = new ArrayList<>(scene.others());
        nodes.add(scene.serving());
        var early = of(nodes);
        EventScene.sleep(COMPILING);
        var costs = over(LONG, nodes);
        scene.note(MEMORY, memory(costs));
        scene.note(PROCESSOR, processor(costs.subList(0, costs.size() - 1)));
        scene.note("in the first minute", processor(early.subList(0, early.size() - 1)));
        scene.note(SERVING, processor(List.of(costs.getLast())));
        scene.note(STATUS, Figure.of(List.of(statusMillis(scene, nodes.getFirst())), "%.0f", "ms"));
    }

    static List<OfNode> of(List<LabNode> nodes) throws IOException {
        EventScene.sleep(WARM_UP);
        return over(BRIEF, nodes);
    }

    private static List<OfNode> over(Duration length, List<LabNode> nodes) throws IOException {
        var before = processorMicros(nodes);
        EventScene.sleep(length);
        var after = processorMicros(nodes);
        var costs = new ArrayList<OfNode>();
        for (var index = 0; index < nodes.size(); index++) {
            costs.add(new OfNode(100.0 * (after.get(index) - before.get(index)) / (length.toNanos() / 1000.0),
                    memoryKib(nodes.get(index)) / 1024.0));
        }
        return costs;
    }

    static Figure memory(List<OfNode> costs) {
        return Figure.of(costs.stream().map(OfNode::mebibytes).toList(), "%.0f", "MiB");
    }

    static Figure processor(List<OfNode> costs) {
        return Figure.of(costs.stream().map(OfNode::percent).toList(), "%.2f", "%");
    }

    /** The median, timed on the node, so that entering it does not count. */
    private static double statusMillis(EventScene scene, LabNode node) throws IOException {
        var nanos = NodeScript.run(node, """
                for _ in $(seq 21); do
                    began=$(date +%s%N)
                    "$@" >/dev/null || exit
                    echo $(($(date +%s%N) - began))
                    sleep 0.2
                done
                """, scene.cluster().stack().statusCommand(node).toArray(String[]::new))
                .lines().map(Long::valueOf).sorted().toList();
        return nanos.get(nanos.size() / 2) / 1e6;
    }

    /** The time that everything on each node has used so far. It is read from outside, to add none. */
    static List<Long> processorMicros(List<LabNode> nodes) throws IOException {
        var micros = new ArrayList<Long>();
        for (var node : nodes) {
            micros.add(number(node, "/sys/fs/cgroup/cpu.stat", "usage_usec"));
        }
        return micros;
    }

    private static long memoryKib(LabNode node) throws IOException {
        var sum = 0L;
        for (var pid : NodeScript.daemons(node)) {
            sum += number(node, "/proc/" + pid + "/smaps_rollup", "Pss:");
        }
        return sum;
    }

    private static long number(LabNode node, String file, String name) throws IOException {
        return Files.readAllLines(node.seenFromHere(Path.of(file))).stream().map(line -> line.split(" +", -1))
                .filter(fields -> fields[0].equals(name)).map(fields -> Long.valueOf(fields[1])).findFirst()
                .orElseThrow(() -> new IOException(file + " on " + node.name() + " has no " + name));
    }
}
