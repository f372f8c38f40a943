package org.quorate.benchmark;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;

/**
 * Measures the processor time of an operation, including garbage collection. Other load hardly affects it;
 * the fastest iteration counts. JIT time is excluded: it may not finish on a busy machine, and a warm
 * decision does not need it.
 */
public final class ProcessorTime implements InternalProfiler {

    /** The name of the result. */
    static final String NAME = "processor-time";

    private long before;

    /**
     * The total processor time of the Java threads, in nanoseconds. The JVM does not report its internal
     * threads.
     */
    static long now() {
        var threads = ManagementFactory.getThreadMXBean();
        var nanos = 0L;
        for (var id : threads.getAllThreadIds()) {
            nanos += Math.max(0, threads.getThreadCpuTime(id));
        }
        return nanos + 1_000_000 * ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime).sum();
    }

    @Override
    public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
        before = now();
    }

    @Override
    public Collection<? extends Result> afterIteration(BenchmarkParams benchmark, IterationParams iteration,
            IterationResult result) {
        var operations = Math.max(1, result.getMetadata().getAllOps());
        return List.of(new ScalarResult(NAME, (now() - before) / 1e6 / operations, "ms/op",
                AggregationPolicy.MIN));
    }

    @Override
    public String getDescription() {
        return "processor time of each operation";
    }
}
