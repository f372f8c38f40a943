package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./verify --packages}: signs copies of the built packages, and has apt, dnf and rpm check them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class RepositoriesTrial {

    /** Both clients keep all their state in the test's folder. */
    private static final String PRELUDE = """
            export GNUPGHOME=$PWD/gpg
            apt() {
                apt-get -o Dir::Etc::SourceList=$PWD/sources.list -o Dir::Etc::SourceParts=- \
                    -o Dir::State::Lists=$PWD/lists -o Dir::Cache=$PWD/cache -o APT::Sandbox::User=root "$@"
            }
            yum() {
                dnf -y --installroot=$PWD/root --releasever=9 --setopt=reposdir=$PWD/repos "$@"
            }
            """;

    private Path folder;

    private String sh(String script) throws IOException {
        var builder = new ProcessBuilder("sh", "-ec", PRELUDE + script).directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().put("CHECKOUT", Path.of("..").toAbsolutePath().normalize().toString());
        var process = builder.start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return said + "exit " + process.onExit().join().exitValue();
    }

    @BeforeAll
    void publish(@TempDir Path temporary) throws IOException {
        folder = temporary;
        assertThat(sh("""
                mkdir -m 700 gpg site repos
                cp "$CHECKOUT"/target/packages/quorate[-_]* site
                for name in builder stranger; do
                    gpg --batch --passphrase '' --quick-generate-key $name rsa2048 sign
                done
                gpg --armor --export stranger >stranger.asc
                sh "$CHECKOUT/packaging/publish.sh" site builder repositories
                """)).endsWith("exit 0");
    }

    @AfterAll
    void endTheAgent() throws IOException {
        sh("gpgconf --kill all");
    }

    private String aptWith(String key) throws IOException {
        return sh("""
                rm -rf lists cache && mkdir -p lists/partial cache/archives/partial
                echo "deb [signed-by=$PWD/%s] file:$PWD/site/apt ./" >sources.list
                apt update
                apt download quorate-pacemaker
                ls *.deb
                """.formatted(key));
    }

    @Test
    void aptTakesTheRepositoryOnlyWithItsKey() throws IOException {
        assertThat(aptWith("stranger.asc")).contains("is not signed").doesNotEndWith("exit 0");
        assertThat(aptWith("site/quorate.asc")).contains("quorate-pacemaker_").endsWith("exit 0");
    }

    private String dnfWith(String key, String question) throws IOException {
        return sh("""
                rm -rf root
                printf '%%s\\n' '[quorate]' name=Quorate baseurl=file://$PWD/site/dnf repo_gpgcheck=1 \
                    skip_if_unavailable=0 gpgkey=file://$PWD/%s >repos/quorate.repo
                yum repoquery %s
                """.formatted(key, question));
    }

    @Test
    void dnfDoesSoTooAndFindsWhatRedHatsPcsRequires() throws IOException {
        assertThat(dnfWith("stranger.asc", "quorate")).doesNotEndWith("exit 0");
        assertThat(dnfWith("site/quorate.asc", "--whatprovides 'pcmk-cluster-manager >= 2.1.0'"))
                .contains("quorate-pacemaker-0:").endsWith("exit 0");
    }

    @Test
    void theRpmsAndTheSumsAreSigned() throws IOException {
        assertThat(sh("""
                rpmkeys --dbpath $PWD/keys --import site/quorate.asc
                rpmkeys --dbpath $PWD/keys --checksig site/*.rpm
                cd site && gpg --verify SHA256SUMS.asc && sha256sum --check SHA256SUMS
                """)).contains("noarch.rpm: digests signatures OK", ".tar.gz: OK").endsWith("exit 0");
    }

    @Test
    void theRpmsNameWhatRedHatPacksApart() throws IOException {
        assertThat(sh("rpm -qp --requires --list site/*.rpm"))
                .contains("perl(Socket)", "perl(Fcntl)", "perl(constant)", "perl(POSIX)", "perl(Exporter)",
                        "(iproute or iproute2)", "/usr/libexec/pacemaker/pacemaker-schedulerd")
                .doesNotContain("perl(Watchdog)");
    }
}
