package org.quorate.daemon.witness;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.agent.FenceDevice;
import org.quorate.daemon.requests.CloudCalls;

/** Amazon S3 and the stores that imitate it, by AWS Signature Version 4. */
record S3Objects(FenceDevice device, Optional<CloudIdentity> identity) implements ObjectService {

    private static final DateTimeFormatter TIME = DateTimeFormatter
            .ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";

    private String region() {
        return device.parameter("region").orElse("us-east-1");
    }

    /** A default port is left out, because the client leaves it out of the header that is signed. */
    @Override
    public URI object() {
        var server = device.parameter("endpoint")
                .orElse("https://s3." + region() + ".amazonaws.com"
                        + (region().startsWith("cn-") ? ".cn" : ""))
                .replaceFirst("^(http:.*):80/?$|^(https:.*):443/?$", "$1$2");
        return URI.create(ObjectService.joined(ObjectService.joined(server,
                device.parameter("url").orElseThrow().substring("s3://".length())), OBJECT));
    }

    @Override
    public CloudCalls.Request signed(CloudCalls.Request plain, Instant now) throws IOException {
        if (identity.isEmpty()) {
            return signed(plain, TIME.format(now), device.parameter("access_key").orElseThrow(),
                    device.parameter("secret").orElseThrow());
        }
        var keys = identity.get().awsKeys();
        return signed(plain.with("x-amz-security-token", keys.text("Token")), TIME.format(now),
                keys.text("AccessKeyId"), keys.text("SecretAccessKey"));
    }

    private CloudCalls.Request signed(CloudCalls.Request plain, String time, String id, String secret) {
        var payload = sha256(plain.body());
        var request = plain.with("x-amz-date", time).with("x-amz-content-sha256", payload);
        var headers = request.with("host", request.uri().getRawAuthority()).headers();
        var names = String.join(";", headers.keySet());
        var lines = new ArrayList<>(List.of(request.method(), request.uri().getRawPath(), ""));
        headers.forEach((name, value) -> lines.add(name + ":" + value));
        lines.addAll(List.of("", names, payload));
        var parts = List.of(time.substring(0, time.indexOf('T')), region(), "s3", "aws4_request");
        var key = ("AWS4" + secret).getBytes(StandardCharsets.UTF_8);
        for (var part : parts) {
            key = ObjectService.hmac(key, part);
        }
        var scope = String.join("/", parts);
        var signature = ObjectService.hmac(key,
                String.join("\n", ALGORITHM, time, scope, sha256(String.join("\n", lines))));
        return request.with("authorization", ALGORITHM + " Credential=" + id + "/" + scope
                + ", SignedHeaders=" + names + ", Signature=" + HexFormat.of().formatHex(signature));
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
