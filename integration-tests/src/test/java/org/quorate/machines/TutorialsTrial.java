package org.quorate.machines;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ./verify --packages}: follows both tutorials, of which the second goes on from the first. */
@Timeout(value = 45, unit = TimeUnit.MINUTES)
class TutorialsTrial extends PackagedMachines {

    private static final String WEB = "start/web-server.md";
    private static final String DATABASE = "start/database.md";

    @Test
    void aWebServerAndADatabaseSurviveAPulledPlug() throws IOException {
        followTheFirst();
        followTheSecond();
    }

    private void followTheFirst() throws IOException {
        hideCrmsh();
        typePage(WEB, "1. Install the software");
        typePage(WEB, "2. Make a cluster");
        typePage(WEB, "3. Let the second machine join");
        typePage(WEB, "4. Describe the service");
        typePage(WEB, "5. Look at it");

        // The lab boots into a target of its own, and a reader is slower than the kernel's writing.
        type("n1", "systemctl is-enabled quorated && systemctl add-wants lab.target quorated && sync");
        lab.node("n1").kill9();
        awaitOutput("n2", "curl -sS -m 2 http://10.77.0.100/", "n2");
        typePage(WEB, "6. Pull the plug");

        lab.node("n1").revive();
        typePage(WEB, "7. Plug it back in");
    }

    private void followTheSecond() throws IOException {
        tokens.clear();
        typePage(DATABASE, "1. Add an arbiter");
        typePage(DATABASE, "2. Turn the watchdogs on");
        for (var name : MACHINES) {
            // MariaDB would reserve more room than such a machine has addresses.
            type(name, "mkdir /dev/vg0 && ln -s /dev/loop0 /dev/vg0/mysql && printf "
                    + "'[mariadbd]\\ninnodb_buffer_pool_size_max=256M\\n'"
                    + " >/etc/mysql/mariadb.conf.d/99-lab.cnf");
        }
        typePage(DATABASE, "3. Mirror the disk");
        typePage(DATABASE, "4. Create the database");
        typePage(DATABASE, "5. Give it to the cluster");

        lab.node("n1").kill9();
        awaitOutput("arb", "/opt/quorate/bin/crm status", "2 of 3 nodes");
        typePage(DATABASE, "6. Pull the plug");
    }
}
