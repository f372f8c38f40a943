package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** The files of config-examples, with the lab's paths and addresses. Cloud commands are fakes. */
public final class ExampleTexts {

    static final String SERVER = ClusterUnderTest.HOME + "/config-examples/web-vip/web-server";
    private static final Path FAKES = Path.of("../resource-agents/src/test/fakes").toAbsolutePath()
            .normalize();

    private ExampleTexts() {}

    static String text(String example, String file) throws IOException {
        return Files.readString(ClusterUnderTest.HOME.resolve("config-examples/" + example + "/" + file))
                .replace("/opt/quorate/", ClusterUnderTest.HOME + "/");
    }

    /** The example's configuration, after substituting local values. */
    public static String of(String example, Map<String, String> here) throws IOException {
        var text = text(example, example + ".crm");
        for (var one : here.entrySet()) {
            assertThat(text).contains(one.getKey());
            text = text.replace(one.getKey(), one.getValue());
        }
        return text;
    }

    /** With web servers behind it. */
    public static String haproxy() throws IOException {
        return """
                primitive server ocf:quorate:anything params binfile=%s cmdline_options="0.0.0.0 8080" \
                    ready_port=8080 op monitor interval=1s
                clone servers server
                """.formatted(SERVER) + of("haproxy", Map.of());
    }

    /** The fake keeps the cloud's state in that folder. */
    public static String alibabaVpc(Path cloud) throws IOException {
        Files.writeString(cloud.resolve("ip"), "10.77.0.100\n");
        return of("alibaba-vpc",
                Map.of("/usr/local/bin/aliyun", fake(cloud, "aliyun"), "172.16.0.222 cidr_netmask=16",
                        "10.77.0.100 cidr_netmask=24", "n1:i-113xhadtu n2:i-11kf0kbv7", "n1:i-n1 n2:i-n2"));
    }

    /** The path under which a node calls the fake cloud command. */
    static String fake(Path cloud, String program) throws IOException {
        var file = cloud.resolve(program);
        Files.writeString(file, "#!/bin/sh\nFAKE_CLOUD=" + cloud + " FAKE_HERE=i-$(uname -n) exec "
                + FAKES.resolve(program) + " \"$@\"\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file.toString();
    }
}
