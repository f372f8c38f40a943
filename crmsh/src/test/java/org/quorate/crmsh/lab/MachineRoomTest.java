package org.quorate.crmsh.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MachineRoomTest {

    private static int[] processors(String allowed) {
        return IntStream.rangeClosed(1, 3).map(machine -> MachineRoom.processor(allowed, machine)).toArray();
    }

    @Test
    void machinesAreSpreadOverTheAllowedProcessors() {
        assertThat(processors("\t3")).containsExactly(1, 0, 1);
        assertThat(processors("\t00000004")).containsExactly(2, 2, 2);
        assertThat(processors("\t00000003,00000010")).containsExactly(32, 33, 4);
    }
}
