package org.quorate.daemon.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.FenceDevice;

class S3ObjectsTest {

    @ParameterizedTest
    @CsvSource({"eu-west-1, s3.eu-west-1.amazonaws.com", "cn-north-1, s3.cn-north-1.amazonaws.com.cn"})
    void aRegionNamesItsServer(String region, String server) {
        var device = new FenceDevice("witness", "witness",
                new TreeMap<>(Map.of("url", "s3://bucket", "region", region)));

        assertThat(new S3Objects(device, Optional.empty()).object()).hasHost(server);
    }
}
