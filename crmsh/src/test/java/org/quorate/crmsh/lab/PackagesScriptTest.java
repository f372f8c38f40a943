package org.quorate.crmsh.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code packages.sh} with stand-ins for {@code id} and {@code apt-get}. */
class PackagesScriptTest {

    private static final int ROOT = 0;
    private static final int USER = 1000;

    @TempDir
    private Path folder;

    @Test
    void rootGetsEachMissingPackageOnce() throws IOException {
        var output = provide(ROOT, "echo \"$*\" >>\"${0%/*}/calls\"");

        assertThat(output.exit()).isZero();
        assertThat(output.text()).contains("installing kernel tools");
        assertThat(folder.resolve("calls")).hasContent("install -y -q --no-install-recommends kernel tools");
    }

    @Test
    void otherUsersAreToldThePackages() throws IOException {
        var output = provide(USER, "touch \"${0%/*}/calls\"");

        assertThat(output).isEqualTo(new Output(1,
                "the demo needs packages that are not installed; as root: apt-get install kernel tools\n"));
        assertThat(folder.resolve("calls")).doesNotExist();
    }

    @Test
    void aFailedInstallationShowsAptsReason() throws IOException {
        var output = provide(ROOT, "echo 'E: no space left'; exit 100");

        assertThat(output.exit()).isOne();
        assertThat(output.text()).contains("E: no space left", "could not install kernel tools");
    }

    private Output provide(int user, String aptGet) throws IOException {
        Files.writeString(folder.resolve("id"), "#!/bin/sh\necho " + user).toFile().setExecutable(true);
        Files.writeString(folder.resolve("apt-get"), "#!/bin/sh\n" + aptGet).toFile().setExecutable(true);
        return Commands.run(List.of("env", "PATH=" + folder + ":/usr/bin:/bin", "sh", "-c",
                BundledScript.of(Lab.class, "packages.sh"), "sh", "the demo", "sh:dash", "/bin/sh:dash",
                "absent-tool:tools", "/absent/kernel:kernel", "/absent/modules:kernel"),
                Duration.ofSeconds(30));
    }
}
