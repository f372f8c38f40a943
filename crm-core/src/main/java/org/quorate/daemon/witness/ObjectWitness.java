package org.quorate.daemon.witness;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.quorate.agent.WitnessProbe;
import org.quorate.daemon.requests.CloudCalls;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessEffect.Upkeep;
import org.quorate.witness.WitnessReading;

/** One object in Azure Blob Storage or an S3-compatible store. */
final class ObjectWitness implements WitnessStore {

    private static final Pattern CODE = Pattern.compile("<Code>(\\w{1,64})</Code>");
    private static final Set<String> NO_OBJECT = Set.of("BlobNotFound", "NoSuchKey");
    /** These come with the status 400. */
    private static final Set<String> BAD_KEY = Set.of("InvalidAuthenticationInfo", "ExpiredToken",
            "InvalidToken");
    private static final String UNCONDITIONAL = "has no conditional writes, so both nodes could win; "
            + "use another store, or a shared disk";

    private final ObjectService service;
    private final CloudCalls calls;
    private final Signer signer;
    private Optional<WitnessDocument> last = Optional.empty();
    private boolean hasPrepared;
    private Optional<Stored> replaced = Optional.empty();

    private record Stored(String text, String version) {}

    ObjectWitness(ObjectService service, CloudCalls calls, Signer signer) {
        this.service = service;
        this.calls = calls;
        this.signer = signer;
    }

    @Override
    public WitnessReading read(Upkeep upkeep) {
        try {
            var stored = existing();
            var document = own(stored);
            if (upkeep != Upkeep.NONE && !document.signedBy(signer).equals(document)) {
                // If another node has written meanwhile, the next read signs.
                put(document.signedBy(signer), Optional.of(stored.version()));
                return read(Upkeep.NONE);
            }
            last = Optional.of(document);
            return new WitnessReading(document.mailboxes(), 1, WitnessReading.TIMEOUT, stored.version(), "");
        } catch (IOException e) {
            return WitnessReading.failed(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void write(WitnessEffect.Write write) throws IOException {
        var document = last.orElseThrow(() -> fault("could not be read"));
        require(put(document.with(write.target(), write.verdict().boot(), write.verdict()),
                Optional.of(write.version())));
    }

    @Override
    public void inspect(WitnessProbe probe) throws IOException {
        allow(get(), probe);
    }

    private void allow(Optional<Stored> stored, WitnessProbe probe) throws IOException {
        if (stored.isPresent() && ifOwn(stored.get()).isEmpty() && !probe.isForced()) {
            throw fault("is used by another cluster or program; add a folder to"
                    + " the url, or take it with --force");
        }
    }

    @Override
    public void prepare(WitnessProbe probe) throws IOException {
        var stored = get();
        allow(stored, probe);
        if (stored.flatMap(this::ifOwn).isEmpty()) {
            replaced = stored;
            hasPrepared = true;
            require(put(new WitnessDocument(signer.cluster(), UUID.randomUUID().toString(), List.of()),
                    stored.map(Stored::version)));
        }
    }

    /**
     * The stale condition meets an object that exists. Some stores ignore one for a missing object, which no
     * read takes for clean.
     */
    @Override
    public void prove() throws IOException {
        var stored = existing();
        var signed = own(stored).signedBy(signer);
        require(put(signed, Optional.of(stored.version())));
        if (put(signed, Optional.of(stored.version()))) {
            throw fault(UNCONDITIONAL);
        }
    }

    @Override
    public void undo() throws IOException {
        var made = hasPrepared ? get().filter(stored -> ifOwn(stored).isPresent()) : Optional.<Stored>empty();
        if (made.isPresent() && replaced.isPresent()) {
            require(put(replaced.get().text(), made.map(Stored::version)));
        } else if (made.isPresent()) {
            accepted(send(CloudCalls.Request.of("DELETE", service.object())));
        }
    }

    private Optional<WitnessDocument> ifOwn(Stored stored) {
        return WitnessDocument.of(stored.text()).filter(found -> found.cluster().equals(signer.cluster()));
    }

    private WitnessDocument own(Stored stored) throws IOException {
        return ifOwn(stored).orElseThrow(() -> fault("is not this cluster's witness"));
    }

    private Stored existing() throws IOException {
        return get().orElseThrow(() -> fault("is missing; 'crm cluster witness add' creates it"));
    }

    private Optional<Stored> get() throws IOException {
        var response = send(CloudCalls.Request.of("GET", service.object()));
        if (response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND && NO_OBJECT.contains(code(response))) {
            return Optional.empty();
        }
        return Optional.of(new Stored(accepted(response).body(),
                response.headers().firstValue("etag").orElseThrow(() -> fault(UNCONDITIONAL))));
    }

    private boolean put(WitnessDocument document, Optional<String> version) throws IOException {
        return put(document.text(UUID.randomUUID()), version);
    }

    /** Returns false if the object has another version. Without a version it must be missing. */
    private boolean put(String text, Optional<String> version) throws IOException {
        var response = send(new CloudCalls.Request("PUT", service.object(), new TreeMap<>(), text)
                .with("content-type", "application/json")
                .with(version.isPresent() ? "if-match" : "if-none-match", version.orElse("*")));
        if (response.statusCode() == HttpURLConnection.HTTP_PRECON_FAILED
                || response.statusCode() == HttpURLConnection.HTTP_CONFLICT) {
            return false;
        }
        accepted(response);
        return true;
    }

    private void require(boolean isWritten) throws IOException {
        if (!isWritten) {
            throw fault("was changed by another writer, or is locked");
        }
    }

    /** A proxy must not answer from its cache, and may rewrite that header, so it is not signed. */
    private HttpResponse<String> send(CloudCalls.Request request) throws IOException {
        try {
            return calls.send(service.signed(request, Instant.now()).with("cache-control", "no-cache"));
        } catch (IOException e) {
            throw new IOException(service.object() + ": " + e.getMessage(), e);
        }
    }

    private HttpResponse<String> accepted(HttpResponse<String> response) throws IOException {
        int status = response.statusCode();
        if (status < HttpURLConnection.HTTP_MULT_CHOICE) {
            return response;
        }
        throw fault(switch (BAD_KEY.contains(code(response)) ? HttpURLConnection.HTTP_FORBIDDEN : status) {
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
                "refuses the credentials; check the key, its rights and this machine's clock";
            case HttpURLConnection.HTTP_NOT_FOUND -> "has no container or bucket; create that first";
            case HttpURLConnection.HTTP_MOVED_PERM -> "is in another region";
            case HttpURLConnection.HTTP_NOT_IMPLEMENTED -> UNCONDITIONAL;
            default -> "answers with an error";
        } + " (" + (status + " " + code(response)).strip() + ")");
    }

    private static String code(HttpResponse<String> response) {
        return CODE.matcher(response.body()).results().findFirst().map(found -> found.group(1)).orElse("");
    }

    private IOException fault(String what) {
        return new IOException(service.object() + ": " + what);
    }

    @Override
    public void close() {
        calls.close();
    }
}
