package org.quorate.crmsh.commands.configure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

class LintCommandTest {

    private final Transcript screen = new Transcript();

    @TempDir
    Path folder;

    private ExitStatus lint(String text) throws IOException {
        return lint("web.crm", text);
    }

    private ExitStatus lint(String name, String text) throws IOException {
        screen.out.clear();
        var file = Files.writeString(folder.resolve(name), text).toString();
        return new Shell(new Session(screen, ShellOptions.NONE,
                DaemonPlace.find(Optional.empty(), Optional.of(Path.of("/none")), Map.of())))
                .run(Lexer.words(List.of("lint", file)));
    }

    @Test
    void printsNothingForACorrectConfiguration() throws IOException {
        assertThat(lint("primitive web ocf:quorate:Dummy op monitor interval=1s\n"))
                .isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).isEmpty();
        assertThat(screen.err).isEmpty();
    }

    @Test
    void readsAConfigurationAsJson() throws IOException {
        assertThat(lint("{\"configuration\": {\"resources\": [{\"primitive\": \"web\", "
                + "\"agent\": \"ocf:quorate:Dummy\"}]}}")).isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.out).singleElement().asString().contains("web: has no monitor");

        assertThat(lint("{\"configuration\": 3}")).isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err).singleElement().asString().contains("web.crm: configuration");
    }

    /** The file combines the mistakes found in two articles. */
    @Test
    void readsFilesOfKeepalived() throws IOException {
        Files.writeString(folder.resolve("check_ht.sh"), "");
        Files.writeString(folder.resolve("notify.sh"), "");

        assertThat(lint("keepalived.conf", """
                vrrp_script httpd_check {
                    script "%1$s/check_h.sh"
                    weight -20
                }
                vrrp_instance VI_1 {
                    interface lo
                    virtual_router_id 51
                    virtual_ipaddress {
                        127.0.0.300
                    }
                    track_script {
                        httpd_check
                    }
                    notify_backup "%1$s/notufy.sh backup"
                }
                vrrp_instance VI_2 {
                    interface lo
                    virtual_router_id 51
                    virtual_ipaddress {
                        127.0.0.9
                    }
                }
                """.formatted(folder))).isEqualTo(ExitStatus.REFUSED);

        var file = folder.resolve("keepalived.conf");
        assertThat(screen.out).anySatisfy(line -> assertThat(line)
                .startsWith(file + ", line 18: virtual_router_id '51' is also used by " + file
                        + ", line 7, on"))
                .anySatisfy(line -> assertThat(line).startsWith(file + ", line 9: ").contains("127.0.0.300"));

        lint("keepalived.conf", Files.readString(file).replace(".300", ".30"));

        assertThat(screen.out)
                .anySatisfy(line -> assertThat(line).startsWith(file + ", line 2: ").contains("check_ht.sh"))
                .anySatisfy(line -> assertThat(line).startsWith(file + ", line 14: ").contains("notify.sh"));
    }

    @Test
    void readsHaresources() throws IOException {
        lint("haresources", "n1 127.0.0.9/8/lo\nn2 127.0.0.9999 nginx\n");

        assertThat(screen.out).containsExactly(folder.resolve("haresources")
                + ", line 2: '127.0.0.9999' is not an address: 9999 is above 255");
    }

    @Test
    void reportsEachMistakeWithItsLocationInFileOrder() throws IOException {
        Files.writeString(folder.resolve("check_ht.sh"), "");

        assertThat(lint("""
                primitive vip ocf:quorate:IPaddr \\
                    params ip=127.0.0.300 \\
                    op monitor interval=1s
                primitive web ocf:quorate:anything params binfile=%s/check_h.sh
                group service vip wbe
                locatoin a web 1: n1
                """.formatted(folder))).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).isEmpty();
        assertThat(screen.out).hasSize(5);
        assertThat(screen.out.get(0)).startsWith("line 2, column 12: primitive vip params ip: '127.0.0.300'");
        assertThat(screen.out.get(1)).startsWith("line 4, column ").contains("did you mean 'check_ht.sh'?");
        assertThat(screen.out.get(2)).startsWith("line 4, column ").contains("has no monitor");
        assertThat(screen.out.get(3)).startsWith("line 5, column ").contains("wbe");
        assertThat(screen.out.get(4)).startsWith("line 6, column 1: ").contains("location");
    }
}
