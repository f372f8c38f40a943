package org.quorate.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpAddressTest {

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "192.0.2.255", "::", "::1", "2001:db8::10", "1:2:3:4:5:6:7:8",
            "::ffff:192.0.2.1", "fe80::1:2"})
    void readsAddresses(String text) {
        assertThat(IpAddress.parse(text)).isPresent();
        assertThat(IpAddress.problem(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"192.168.1.300,300 is above 255", "192.168.1,it has 3 numbers",
            "1.2.3.4.5,it has 5 numbers", "1.2.3.99999999999,99999999999 is above 255",
            "1:2:3,'is not an address, such as'", "1::2::3,such as", "::12345,such as", "eth0,such as",
            "'',such as", "1.2.3.4/24,such as"})
    void saysWhatIsWrong(String text, String why) {
        assertThat(IpAddress.parse(text)).isEmpty();
        assertThat(IpAddress.problem(text)).hasValueSatisfying(said -> assertThat(said).contains(why));
    }

    @Test
    void comparesNetworks() {
        var address = IpAddress.parse("10.1.2.3").orElseThrow();

        assertThat(address.isInNetworkOf(IpAddress.parse("10.1.9.9").orElseThrow(), 16)).isTrue();
        assertThat(address.isInNetworkOf(IpAddress.parse("10.1.9.9").orElseThrow(), 24)).isFalse();
        assertThat(address.isInNetworkOf(IpAddress.parse("::a01:203").orElseThrow(), 0)).isFalse();
    }
}
