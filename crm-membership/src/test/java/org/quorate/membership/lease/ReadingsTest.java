package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReadingsTest {

    @Test
    void itFollowsASortedMapAndLeavesItsEarlierVersionsAlone() {
        var random = new Random(1);
        var map = new TreeMap<Integer, Long>();
        var readings = Readings.<Integer>empty();
        for (long time = 0; time < 2000; time++) {
            var before = readings;
            var text = map.toString();
            int key = random.nextInt(12);
            int dropped = random.nextInt(40);
            long least = time - 15;
            assertThat(readings.get(key, -1)).isEqualTo(map.getOrDefault(key, -1L));

            readings = readings.with(key, time).from(least).only(each -> each != dropped);

            map.put(key, time);
            map.entrySet().removeIf(entry -> entry.getValue() < least || entry.getKey() == dropped);
            assertThat(readings).hasToString(map.toString());
            assertThat(before).hasToString(text);
        }
    }

    @Test
    void theOrderOfChangesDoesNotCountForEquality() {
        var one = Readings.<String>empty().with("a", 1).with("b", 2);
        var other = Readings.<String>empty().with("b", 2).with("a", 1);

        assertThat(one).isEqualTo(other).hasSameHashCodeAs(other).isNotEqualTo(other.with("a", 3));
    }
}
