package org.quorate.crmsh.commands.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.status.ClusterStatus;

class QuorumForecastTest {

    /** Builds a status from voters such as {@code n1 n2 -n3}. A minus marks an absent voter. */
    private static ClusterStatus status(String voters) {
        var names = Arrays.asList(voters.split(" "));
        var text = "{\"quorum\":{\"quorate\":true,\"voters\":["
                + names.stream().map(name -> "{\"node\":\"" + name.replace("-", "") + "\"}")
                        .collect(Collectors.joining(","))
                + "]},\"nodes\":["
                + names.stream().map(name -> "{\"node\":\"" + name.replace("-", "") + "\",\"presence\":\""
                        + (name.startsWith("-") ? "left" : "member") + "\"}").collect(Collectors.joining(","))
                + "]}";
        return JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8))).as(ClusterStatus.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"n1 n2 n3 | ''",
            "n1 n2 -n3 | of 3 voters 1 will be left, which is not a quorum",
            "n1 n2 | of 2 voters 1 will be left, which is not a quorum", "n1 | ''", "n1 n2 n3 n4 -n5 | ''",
            "n1 n2 n3 -n4 -n5 | of 5 voters 2 will be left"})
    void warnsWhenAStopWouldLoseQuorum(String voters, String warning) {
        assertThat(QuorumForecast.afterStopOf("n1", status(voters)).orElse("")).startsWith(warning)
                .matches(text -> text.isEmpty() == warning.isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"n1 n2 -n3 | two voters are left", "n1 -n2 | one voter is left",
            "n1 n2 n3 -n4 | ''",
            "n1 -n2 -n3 | of the remaining 2 voters 1 will be online, which is not a quorum"})
    void warnsAboutTheEffectOfRemovingAVoter(String voters, String warning) {
        var absent = voters.substring(voters.lastIndexOf('-') + 1);

        assertThat(QuorumForecast.afterRemovalOf(absent, status(voters)).orElse("")).startsWith(warning)
                .matches(text -> text.isEmpty() == warning.isEmpty());
    }
}
