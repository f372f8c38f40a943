package org.quorate.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessSettingsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"devices=/a;/b,/c | ''", "devices=/a,/b,/c,/d | up to 3",
            "devices=/a,/a | different", "devices=sdb | devices must be",
            "region=x | either disks or", "devices=/a url=s3://bucket | either disks or",
            "url=https://a.example/c secret=sealed:x | ''", "url=https://a.example secret=x | url must be",
            "url=https://a.example/c?sig=hidden secret=x | url must be",
            "url=https://a.example/c | a secret or an identity",
            "url=s3://bucket/folder secret=x | access_key",
            "url=https://a.example/c secret=x region=west | only for s3",
            "url=s3://bucket identity=http://[::1]:8 proxy=squid | proxy must be"})
    void aMistakeIsNamedAndNoValueIsQuoted(String words, String expected) {
        var parameters = new TreeMap<String, String>();
        Stream.of(words.split(" ")).map(word -> word.split("=", 2))
                .forEach(pair -> parameters.put(pair[0], pair[1]));

        var problem = WitnessSettings.problem(new FenceDevice("w", "witness", parameters));

        assertThat(problem.isEmpty()).isEqualTo(expected.isEmpty());
        assertThat(problem.orElse("")).contains(expected).doesNotContain("hidden");
    }
}
