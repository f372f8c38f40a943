package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.DoubleSupplier;
import java.util.function.IntConsumer;
import org.quorate.model.Configuration;
import org.quorate.rules.ClusterOptions;

/** Limits the concurrent agents on this node to the configured number, or to half of it under overload. */
public final class Throttle {

    private final int usual;
    private final DoubleSupplier load;
    private final IntConsumer allow;
    private int limit;
    private int thresholdPercent;

    /** @param load the number of runnable processes per core */
    Throttle(int usual, DoubleSupplier load, IntConsumer allow) {
        this.usual = usual;
        this.load = load;
        this.allow = allow;
        limit = usual;
    }

    /** The one-minute load average per core; 0 if it is unavailable. */
    public static double loadOfThisMachine() {
        try {
            return Double.parseDouble(Files.readString(Path.of("/proc/loadavg")).split(" ", 2)[0])
                    / Runtime.getRuntime().availableProcessors();
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    /** Applies the limits of a configuration. */
    synchronized void follow(Configuration configuration) {
        int set = ClusterOptions.nodeActionLimit(configuration);
        int atOnce = set == 0 ? usual : set;
        int threshold = ClusterOptions.loadThreshold(configuration);
        if (atOnce != limit || threshold != thresholdPercent) {
            limit = atOnce;
            thresholdPercent = threshold;
            update();
        }
    }

    /** Re-evaluates the limit for the current load. */
    synchronized void update() {
        boolean isOverloaded = thresholdPercent > 0 && load.getAsDouble() * 100 > thresholdPercent;
        allow.accept(isOverloaded ? Math.max(1, limit / 2) : limit);
    }
}
