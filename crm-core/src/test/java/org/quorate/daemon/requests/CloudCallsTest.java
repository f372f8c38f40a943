package org.quorate.daemon.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloudCallsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({"Debian, ssl/certs, ca-certificates.crt", "RHEL 9, pki/tls/certs, ca-bundle.crt",
            "RHEL 10, pki/ca-trust/extracted/pem, tls-ca-bundle.pem", "SUSE, ssl, ca-bundle.pem"})
    void findsTheCertificatesOf(String system, String folder, String name, @TempDir Path etc)
            throws IOException {
        var bundle = Files.createFile(Files.createDirectories(etc.resolve(folder)).resolve(name));

        assertThat(CloudCalls.systemBundle(etc)).as(system).contains(bundle);
    }
}
