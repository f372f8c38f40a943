package org.quorate.daemon.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.state.Access;

class ApiCertificatesTest {

    private static final String WITHOUT_KEY_IDENTIFIER = """
            -----BEGIN CERTIFICATE-----
            MIIBmTCCAUCgAwIBAgIQYuJ/D2LpAHDkYruhhOtFxTAKBggqhkjOPQQDAjA7MTkw
            NwYDVQQDDDBRdW9yYXRlIEFQSSBkMTk2MDM3NS0zNGZlLTQ2YmUtYjJlOS0wODIz
            ZTNmOGNkMDMwHhcNMjcwMTAxMDA1NDUyWhcNNDYxMjI4MDA1NDUyWjA7MTkwNwYD
            VQQDDDBRdW9yYXRlIEFQSSBkMTk2MDM3NS0zNGZlLTQ2YmUtYjJlOS0wODIzZTNm
            OGNkMDMwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAT2vcaqDtQIH08NWFat4uq2
            IvtxxvnsbEk/HMzlEO0VAlYAMvFU7Yfuc7A+Wc7t1Uw81M28AFti08ntGBa+Mgw/
            oyYwJDASBgNVHRMBAf8ECDAGAQH/AgEAMA4GA1UdDwEB/wQEAwIBBjAKBggqhkjO
            PQQDAgNHADBEAiBwgGdIzm/WuHKpCxycGQJOOfAl+ex697XbAycsO68kSwIgbL+O
            1Tx0C19zao2tiRVUncHXD8xPk6x3mRKw/xW0FaU=
            -----END CERTIFICATE-----
            """;

    private static List<String> advice(String certificate) {
        return ApiCertificates.advice(Optional.of(new Access.Authority(certificate, "sealed")));
    }

    @Test
    void healthSaysHowToReplaceOnlyACaThatStrictClientsRefuse() throws GeneralSecurityException {
        assertThat(advice(WITHOUT_KEY_IDENTIFIER)).singleElement().asString().contains("revoke every token");
        assertThat(advice(CertificateAuthority.ofApi().own())).isEmpty();
        assertThat(ApiCertificates.advice(Optional.empty())).isEmpty();
    }
}
