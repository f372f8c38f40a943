package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.executor.linux.MountTable;
import org.quorate.executor.linux.MountTable.Mount;

class StartEffectsTest {

    private static final String BEFORE = """
            22 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw
            30 22 0:31 / /home rw,relatime - autofs /etc/auto.home rw,fd=5
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            8:17 / /my\\040data rw shared:7 - xfs /dev/sdb1 rw,noquota | /my data
            0:60 / /srv rw - nfs4 filer:/srv rw,vers=4.2               | /srv
            8:1 /var/named /chroot rw - ext4 /dev/sda1 rw              | ''
            0:61 / /cache rw - tmpfs tmpfs rw                          | ''
            7:0 / /snap/core ro - squashfs /dev/loop0 ro               | ''
            0:62 / /home/ann rw - nfs4 filer:/ann rw                   | ''
            8:33 / /other rw - ext4 /dev/sdc1 rw                       | ''
            """)
    void onlyNewWritableStorageOfTheStartItselfCounts(String line, String point) {
        var effects = new StartEffects(MountTable.parse(BEFORE), 0);
        var now = MountTable.parse(BEFORE + "40 22 " + line);

        assertThat(now).hasSize(3);
        assertThat(effects.mountAmong(now, "/other"::equals).map(Mount::point).orElse("")).isEqualTo(point);
    }
}
