package org.quorate.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.check.CheckSettings.Beginning;
import org.quorate.agent.check.CheckSettings.Read;
import org.quorate.agent.check.Subject.Range;
import org.quorate.agent.check.Subject.Transport;
import org.quorate.membership.HostPort;
import org.quorate.model.Problem;

/** Tests the parsing of check parameters. */
class CheckSettingsTest {

    private static CheckSettings settings(Map<String, String> parameters) {
        return switch (CheckSettings.read("web-check", parameters)) {
            case Read.Settings(var settings) -> settings;
            case Read.Wrong(var problems) -> throw new AssertionError(problems);
        };
    }

    private static Subject subject(String kind, String target) {
        return settings(Map.of("kind", kind, "target", target)).subject();
    }

    private static List<String> problems(Map<String, String> parameters) {
        return switch (CheckSettings.read("web-check", parameters)) {
            case Read.Settings(var settings) -> throw new AssertionError(settings);
            case Read.Wrong(var problems) -> problems.stream().map(Problem::toString).toList();
        };
    }

    @Test
    void kindAndTargetSufficeWithDefaults() {
        assertThat(settings(Map.of("kind", "tcp", "target", "127.0.0.1:3306"))).isEqualTo(new CheckSettings(
                new Subject.Tcp(new HostPort("127.0.0.1", 3306)), "web-check", Duration.ofSeconds(1), 1, 1, 0,
                Beginning.UNDECIDED));
    }

    @Test
    void aUrlGivesTheServerAndThePath() {
        assertThat(subject("http", "http://127.0.0.1/health?deep=1"))
                .isEqualTo(new Subject.Http(Transport.PLAIN, new HostPort("127.0.0.1", 80), "/health?deep=1",
                        "127.0.0.1", List.of(new Range(200, 299)), ""));
        assertThat(subject("http", "HTTPS://[::1]:8443")).isEqualTo(new Subject.Http(Transport.TLS,
                new HostPort("::1", 8443), "/", "::1", List.of(new Range(200, 299)), ""));
        assertThat(settings(
                Map.of("kind", "http", "target", "https://10.0.0.1", "server_name", "www.example.org",
                        "status", "200, 301-302", "digest", "D41D8CD98F00B204E9800998ECF8427E"))
                .subject())
                .isEqualTo(new Subject.Http(Transport.TLS, new HostPort("10.0.0.1", 443), "/",
                        "www.example.org", List.of(new Range(200, 200), new Range(301, 302)),
                        "d41d8cd98f00b204e9800998ecf8427e"));
    }

    @Test
    void wellKnownPortsAreOptional() {
        assertThat(subject("dns", "10.0.0.53"))
                .isEqualTo(new Subject.Dns(new HostPort("10.0.0.53", 53), ".", Subject.RecordType.SOA));
        assertThat(subject("smtp", "::1"))
                .isEqualTo(new Subject.Smtp(new HostPort("::1", 25), "localhost"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "tcp | 127.0.0.1 | '127.0.0.1' is not a host and port such as 127.0.0.1:3306 or [::1]:3306",
            "tcp | ::1:80 | '::1:80' is not a host and port such as 127.0.0.1:3306 or [::1]:3306",
            "tcp | web:0 | 'web:0' is not a host and port such as 127.0.0.1:3306 or [::1]:3306",
            "dns | dns:x | 'dns:x' is not a host such as 127.0.0.1:53 or [::1]:53",
            "http | 127.0.0.1/health | '127.0.0.1/health' is not a URL such as http://127.0.0.1/health"})
    void aMalformedTargetIsRefused(String kind, String target, String problem) {
        assertThat(problems(Map.of("kind", kind, "target", target))).containsExactly("target: " + problem);
    }

    @Test
    void allProblemsAreReportedTogether() {
        var parameters = new TreeMap<>(Map.of("kind", "tcp", "rise", "0", "fall", "many", "timeout", "soon",
                "weight", "2000000", "name", "a b", "digest", "00"));

        assertThat(problems(parameters)).containsExactlyInAnyOrder(
                "digest: does not apply to a check of kind tcp",
                "target: is not set; it names what to check",
                "name: 'a b' is not letters, digits, and any of '_.-'",
                "timeout: 'soon' is not a time from 10ms to 1h, such as 500ms",
                "rise: '0' is not a number from 1 to 1000", "fall: 'many' is not a number from 1 to 1000",
                "weight: '2000000' is not a number from -1000000 to 1000000");
        assertThat(problems(Map.of("kind", "htp", "target", "x"))).containsExactly(
                "kind: 'htp' is unknown; use one of dns, file, http, interface, ping, process, "
                        + "script, smtp, tcp, udp; did you mean 'http'?");
    }
}
