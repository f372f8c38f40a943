package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.r;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Outcome;
import org.quorate.state.Story;

/** The work of a commit grows with its size, not with the square. Allocated bytes stand for work. */
class LargeConfigurationsTest {

    private static long bytesToCommit(int resources) {
        var story = Story.ofMembers(3).configure(
                IntStream.range(0, resources).mapToObj(number -> Story.primitive("r" + number))
                        .toArray(Resource[]::new));
        var commit = story.edit(IntStream.range(0, 5 * resources)
                .mapToObj(number -> new ConfigurationEdit.PutConstraint(
                        new Constraint.Location(r("at" + number),
                                r("r" + number % resources),
                                new Constraint.Preference.OfNode(Story.n("n1"), new Score(number)))))
                .toArray(ConfigurationEdit[]::new));
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(story.apply(commit)).isInstanceOf(Outcome.Accepted.class);

        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void fourTimesTheConstraintsTakeAboutFourTimesTheWork() {
        bytesToCommit(10);

        assertThat((double) bytesToCommit(800) / bytesToCommit(200)).isLessThan(6);
    }
}
