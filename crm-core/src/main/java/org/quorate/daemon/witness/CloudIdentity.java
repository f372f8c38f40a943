package org.quorate.daemon.witness;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.daemon.requests.CloudCalls;

/**
 * The credentials that a cloud gives this machine. They last for hours, so the old ones serve while its
 * metadata service fails. Not thread-safe.
 */
final class CloudIdentity {

    /** Both clouds hand out new credentials at least five minutes before the old ones end. */
    private static final Duration REFRESH_EVERY = Duration.ofMinutes(1);
    private static final String ROLES = "/latest/meta-data/iam/security-credentials/";

    private final URI service;
    private final CloudCalls calls = new CloudCalls(Optional.empty(), Optional.empty());
    private Optional<JsonAt> known = Optional.empty();
    private long askedAt;

    private interface Fetch {

        String answer() throws IOException;
    }

    CloudIdentity(URI service) {
        this.service = service;
    }

    /** The token of an Azure machine's managed identity. */
    String azureToken(Optional<String> clientId) throws IOException {
        var path = "/metadata/identity/oauth2/token?api-version=2018-02-01"
                + "&resource=https%3A%2F%2Fstorage.azure.com%2F"
                + clientId.map(id -> "&client_id=" + id).orElse("");
        return current(() -> ask("GET", path, "metadata", "true"), "access_token").text("access_token");
    }

    /** The keys of an EC2 machine's role, by version 2 of the metadata service. */
    JsonAt awsKeys() throws IOException {
        return current(() -> {
            var session = ask("PUT", "/latest/api/token", "x-aws-ec2-metadata-token-ttl-seconds", "60");
            var role = ask("GET", ROLES, "x-aws-ec2-metadata-token", session);
            return ask("GET", ROLES + role, "x-aws-ec2-metadata-token", session);
        }, "AccessKeyId", "SecretAccessKey", "Token");
    }

    private JsonAt current(Fetch fetch, String... fields) throws IOException {
        if (known.isPresent() && System.nanoTime() - askedAt < REFRESH_EVERY.toNanos()) {
            return known.get();
        }
        askedAt = System.nanoTime();
        var why = "gives no credentials";
        try {
            var answer = JsonAt.root(Json.read(fetch.answer().getBytes(StandardCharsets.UTF_8)));
            if (Stream.of(fields).allMatch(field -> answer.text(field, "").matches("\\p{Graph}++"))) {
                known = Optional.of(answer);
            }
        } catch (IOException e) {
            why = String.valueOf(e.getMessage());
        } catch (CodecException | IllegalArgumentException _) {
            // Their messages could quote a key.
            why = "answers in an unknown form";
        } finally {
            calls.close();
        }
        if (known.isEmpty()) {
            throw new IOException("the metadata service at " + service + " " + why);
        }
        return known.get();
    }

    private String ask(String method, String path, String header, String value) throws IOException {
        var response = calls.send(CloudCalls.Request.of(method, service.resolve(path)).with(header, value));
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(
                    "answers " + response.statusCode() + "; give this machine an identity or a role");
        }
        return response.body().strip();
    }
}
