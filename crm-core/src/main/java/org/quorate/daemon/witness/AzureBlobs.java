package org.quorate.daemon.witness;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.agent.FenceDevice;
import org.quorate.daemon.requests.CloudCalls;

/**
 * Azure Blob Storage, by "Authorize with Shared Key" and "Authorize with Microsoft Entra ID" in its REST
 * reference.
 */
record AzureBlobs(FenceDevice device, Optional<CloudIdentity> identity) implements ObjectService {

    private static final DateTimeFormatter DATE = DateTimeFormatter
            .ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US).withZone(ZoneOffset.UTC);
    private static final List<String> SIGNED = List.of("content-encoding", "content-language",
            "content-length", "content-md5", "content-type", "date", "if-modified-since", "if-match",
            "if-none-match", "if-unmodified-since", "range");

    @Override
    public URI object() {
        return URI.create(ObjectService.joined(device.parameter("url").orElseThrow(), OBJECT));
    }

    /** An emulator has the account as the first part of the path. */
    private static String account(URI uri) {
        return uri.getHost().matches("localhost|[\\d.]+|\\[.*")
                ? uri.getPath().split("/", -1)[1]
                : uri.getHost().split("\\.", -1)[0];
    }

    @Override
    public CloudCalls.Request signed(CloudCalls.Request plain, Instant now) throws IOException {
        var request = (plain.body().isEmpty() ? plain : plain.with("x-ms-blob-type", "BlockBlob"))
                .with("x-ms-date", DATE.format(now)).with("x-ms-version", "2021-08-06");
        if (identity.isPresent()) {
            return request.with("authorization",
                    "Bearer " + identity.get().azureToken(device.parameter("client_id")));
        }
        int length = request.body().getBytes(StandardCharsets.UTF_8).length;
        var headers = request.with("content-length", length == 0 ? "" : Integer.toString(length)).headers();
        var lines = new ArrayList<>(List.of(request.method()));
        SIGNED.forEach(name -> lines.add(headers.getOrDefault(name, "")));
        headers.tailMap("x-ms-").forEach((name, value) -> lines.add(name + ":" + value));
        var account = account(request.uri());
        lines.add("/" + account + request.uri().getRawPath());
        return request.with("authorization", "SharedKey " + account + ":"
                + Base64.getEncoder().encodeToString(ObjectService.hmac(key(), String.join("\n", lines))));
    }

    private byte[] key() throws IOException {
        try {
            return Base64.getDecoder().decode(device.parameter("secret").orElseThrow());
        } catch (IllegalArgumentException _) {
            throw new IOException("the secret must be a key of the storage account, which is in Base64");
        }
    }
}
