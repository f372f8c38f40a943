package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of checks and addresses that would not work here as they are written. */
class KeepalivedChecksTest extends KeepalivedImporting {

    private String imported(String conf) throws IOException {
        runImport(conf, conf.replace("150", "100"));
        return String.join("\n", screen.out).replaceAll(" \\\\\n\\s*", " ");
    }

    private String withScript(String command) throws IOException {
        return imported("vrrp_script chk {\n script \"" + command + "\"\n}\n"
                + instance("MASTER", 150, "track_script {\n chk\n }"));
    }

    private String warnings() {
        return String.join("\n", screen.err);
    }

    @ParameterizedTest
    @ValueSource(strings = {"killall -0 keepalived", "/usr/bin/pkill -0 keepalived", "pidof keepalived",
            "/bin/pgrep -x keepalived >/dev/null 2>&1", "systemctl is-active --quiet keepalived.service",
            "service keepalived status", "/etc/init.d/keepalived status", "ps -C keepalived --no-headers"})
    void aCheckForKeepalivedAlwaysPasses(String command) throws IOException {
        assertThat(withScript(command)).contains("kind=script target=true");
        assertThat(warnings()).contains("line 2", "'chk' looks for keepalived");
    }

    @Test
    void soDoesItsTrackedProcess() throws IOException {
        assertThat(imported("vrrp_track_process own {\n process keepalived\n}\n"
                + instance("MASTER", 150, "track_process {\n own\n }"))).contains("kind=script target=true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"pidof nginx && pidof keepalived; true",
            "n=$(ps -ef | grep keepalived | wc -l); true", "# pidof keepalived; false",
            "pidof keepalived-exporter; false", "grep nginx /etc/keepalived/state; false"})
    void aScriptThatAlsoLooksForItIsNamed(String line, boolean isNamed) throws IOException {
        assertThat(withScript(file("check.sh", "#!/bin/sh\n" + line + "\n"))).contains("check.sh");
        assertThat(warnings().contains("seems to look for keepalived")).isEqualTo(isNamed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"</dev/tcp/127.0.0.1/3306", "exec 6<>/dev/tcp/127.0.0.1/3306",
            "echo > /dev/tcp/127.0.0.1/3306", "cat < /dev/null > /dev/tcp/127.0.0.1/3306"})
    void aConnectionByBashBecomesACheckOfThatPort(String command) throws IOException {
        assertThat(withScript(command).replace("\"", "")).contains("kind=tcp target=127.0.0.1:3306");
    }

    @Test
    void anyOtherUseOfItRunsInBash() throws IOException {
        assertThat(withScript("</dev/tcp/127.0.0.1/80 && </dev/tcp/127.0.0.1/443")).contains("bash -c '<");
    }

    @ParameterizedTest
    @CsvSource({"notify_backup, systemctl stop httpd, true", "notify, service httpd stop, true",
            "notify_backup, /etc/init.d/httpd stop, true", "notify_backup, killall -9 httpd, true",
            "notify_backup, systemctl stop httpd.service, true", "notify_backup, systemctl stop http, false",
            "notify_backup, # systemctl stop httpd, false", "notify_fault, systemctl stop httpd, false"})
    void aScriptThatStopsWhatIsCheckedIsNamed(String call, String line, boolean isNamed) throws IOException {
        var script = file("told.sh", "#!/bin/sh\n" + line + "\n");

        imported("vrrp_script chk {\n script \"pidof httpd\"\n}\n"
                + instance("MASTER", 150, "track_script {\n chk\n }\n" + call + " \"" + script + " x\""));

        assertThat(warnings().contains("stops httpd, which 'chk' checks")).isEqualTo(isNamed);
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.111, true", "10.0.0.255, false"})
    void aBroadcastAddressThatIsAHostsIsNamed(String broadcast, boolean isNamed) throws IOException {
        imported(instance("MASTER", 150, "").replace("/24", "/24 brd " + broadcast));

        assertThat(warnings().contains("cannot reach that host")).isEqualTo(isNamed);
    }
}
