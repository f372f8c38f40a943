package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabProcess;
import org.quorate.crmsh.lab.Output;
import org.quorate.model.text.EnumWords;

/**
 * The object stores of {@code bin/test-servers}. Each has the container or bucket {@code witness}.
 */
public enum ObjectServer {

    AZURITE, MINIO;

    public static final String ACCOUNT = "quorate";
    public static final String KEY = Base64.getEncoder()
            .encodeToString("only for these tests".getBytes(StandardCharsets.UTF_8));
    private static final Path FOLDER = Path.of("../target/servers").toAbsolutePath().normalize();

    public List<String> command(URI server, Path data) {
        assertThat(FOLDER.resolve(EnumWords.word(this) + ".installed"))
                .as("install it with bin/test-servers").exists();
        return switch (this) {
            case AZURITE ->
                List.of("env", "PATH=" + System.getenv("PATH"), "AZURITE_ACCOUNTS=" + ACCOUNT + ":" + KEY,
                        "node", FOLDER + "/azurite/node_modules/azurite/dist/src/blob/main.js", "--silent",
                        "--blobHost", server.getHost(), "--blobPort", Integer.toString(server.getPort()),
                        "--location", data.toString());
            case MINIO -> List.of("env", "HOME=" + data, "MINIO_ROOT_USER=" + ACCOUNT,
                    "MINIO_ROOT_PASSWORD=" + KEY, "MINIO_UPDATE=off", "MINIO_BROWSER=off",
                    FOLDER + "/minio/bin/minio", "server", "--quiet", "--address", server.getAuthority(),
                    data + "/minio");
        };
    }

    /** The command that creates the container. It fails until the server is up. */
    public List<String> creation(URI server) throws GeneralSecurityException {
        if (this == MINIO) {
            return curl("-XPUT", "--aws-sigv4", "aws:amz:us-east-1:s3", "--user", ACCOUNT + ":" + KEY,
                    server + "/witness");
        }
        var date = "x-ms-date:"
                + DateTimeFormatter.RFC_1123_DATE_TIME.format(Instant.now().atZone(ZoneOffset.UTC));
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(KEY), mac.getAlgorithm()));
        var signed = "PUT" + "\n".repeat(12) + date + "\n/" + ACCOUNT + "/" + ACCOUNT
                + "/witness\nrestype:container";
        return curl("-XPUT", "-H", date, "-H",
                "Authorization: SharedKey " + ACCOUNT + ":"
                        + Base64.getEncoder()
                                .encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))),
                url(server) + "?restype=container");
    }

    static List<String> curl(String... words) {
        return Stream
                .concat(Stream.of("curl", "--silent", "--fail-with-body", "--noproxy", "*"), Stream.of(words))
                .toList();
    }

    public String url(URI server) {
        return this == MINIO ? "s3://witness" : server + "/" + ACCOUNT + "/witness";
    }

    /** Starts it on the lab's client, and waits until it has its container. */
    public LabProcess startIn(ClusterUnderTest test) throws IOException {
        var client = test.lab().client();
        var process = client.start(LabCommand.of(command(in(test), client.disk()).toArray(String[]::new)));
        test.await(this + " has a container", ClusterUnderTest.START,
                () -> client.exec(creation(in(test)), ClusterUnderTest.RECOVERY).succeeded());
        return process;
    }

    private URI in(ClusterUnderTest test) {
        return URI.create("http://" + test.lab().client().address() + ":" + port());
    }

    int port() {
        return this == MINIO ? 9000 : 10_000;
    }

    /** Types {@code witness add} on n1, with that key. */
    public Output addTo(ClusterUnderTest test, String key) throws IOException {
        var words = new ArrayList<>(List.of("cluster", "witness", "add", url(in(test))));
        words.addAll(this == MINIO ? List.of("--endpoint", in(test).toString()) : List.of());
        return test.cluster().crm(test.node("n1"),
                Map.of("AZURE_STORAGE_KEY", key, "AWS_ACCESS_KEY_ID", ACCOUNT, "AWS_SECRET_ACCESS_KEY", key),
                words);
    }
}
