package org.quorate.benchmark;

import java.util.function.Predicate;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.policy.Policy;
import org.quorate.scale.ScaleCib;

/**
 * The size of one decision's input.
 *
 * @param resources primitives, counting each clone instance
 * @param actions the actions of the working set, executed or not
 * @param recorded operations in the status section
 */
record Workload(int resources, int constraints, int actions, int recorded) {

    static Workload of(Cib cib) {
        var cluster = Policy.read(cib, ScaleCib.NOW);
        var plan = Policy.decide(cluster);
        var actions = Math.max(cluster.actions().all().size(), plan.steps().size());
        return new Workload(cluster.primitives().size(), cib.section("constraints").children().size(),
                actions, count(cib.status(), element -> element.is("lrm_rsc_op")));
    }

    private static int count(Element element, Predicate<Element> wanted) {
        return element.children().stream().mapToInt(child -> count(child, wanted)).sum()
                + (wanted.test(element) ? 1 : 0);
    }

    /** The number of objects without recorded operations. */
    int things() {
        return resources + constraints + actions;
    }

    /**
     * The total. It includes recorded operations, because an idle cluster has almost no actions but a record
     * of each resource on each node.
     */
    int items() {
        return things() + recorded;
    }
}
