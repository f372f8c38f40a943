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
    private static final String DENIED = "AccessDenied";

    private final ObjectService service;
    private final CloudCalls calls;
    private final Signer signer;
    private Optional<WitnessDocument> last = Optional.empty();
    private boolean hasPrepared;
    private Optional<Stored> replaced = Optional.empty();

    /** @param isReplica whether the store says that it has copied the object from another site */
    private record Stored(String text, String version, boolean isReplica) {}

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
                put(document.signedBy(signer), stored.version());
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
        require(put(document.with(write.target(), write.pill().boot(), write.pill()), write.version()));
    }

    @Override
    public void inspect(WitnessProbe probe) throws IOException {
        allow(getIfVisible(), probe);
    }

    private void allow(Optional<Stored> stored, WitnessProbe probe) throws IOException {
        if (stored.isPresent() && ifOwn(stored.get()).isEmpty() && !probe.isForced()) {
            throw fault("is used by another cluster or program; add a folder to"
                    + " the url, or take it with --force");
        }
    }

    @Override
    public void prepare(WitnessProbe probe) throws IOException {
        var stored = getIfVisible();
        allow(stored, probe);
        if (stored.flatMap(this::ifOwn).isPresent()) {
            return;
        }
        replaced = stored;
        hasPrepared = true;
        var text = new WitnessDocument(signer.cluster(), UUID.randomUUID().toString(), EtagForm.AS_SENT,
                List.of()).text(UUID.randomUUID());
        if (stored.isPresent()) {
            replace(stored.get(), text, EtagForm.AS_SENT);
        } else {
            // If the object was only hidden, the read fails and names the missing right.
            require(put(text, "if-none-match", "*") || get().flatMap(this::ifOwn).isPresent());
        }
    }

    /**
     * The stale condition meets an object that exists. Some stores ignore one for a missing object, which no
     * read takes for clean. A form of the condition is stored only after this proof, because a store may
     * ignore one that it takes for malformed.
     */
    @Override
    public void prove() throws IOException {
        var stored = existing();
        var signed = own(stored).signedBy(signer);
        var form = replace(stored, signed.text(UUID.randomUUID()), signed.form());
        if (put(signed.text(UUID.randomUUID()), "if-match", form.of(stored.version()))) {
            throw fault(UNCONDITIONAL);
        }
        if (form != signed.form()) {
            var proved = existing();
            require(put(own(proved).with(form), proved.version()));
        }
    }

    /** Returns the form that the store has taken. The second is tried only if nobody else has written. */
    private EtagForm replace(Stored stored, String text, EtagForm first) throws IOException {
        if (put(text, "if-match", first.of(stored.version()))) {
            return first;
        }
        require(get().equals(Optional.of(stored))
                && put(text, "if-match", first.other().of(stored.version())));
        return first.other();
    }

    @Override
    public void undo() throws IOException {
        var made = hasPrepared ? get().filter(stored -> ifOwn(stored).isPresent()) : Optional.<Stored>empty();
        if (made.isPresent() && replaced.isPresent()) {
            replace(made.get(), replaced.get().text(), EtagForm.AS_SENT);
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

    /** Two sites that copy in the background give each node its own object when they are apart. */
    private Stored existing() throws IOException {
        var stored = get().orElseThrow(() -> fault("is missing; 'crm cluster witness add' creates it"));
        if (stored.isReplica()) {
            throw fault("is a copy from another site of the store, so both nodes could win; "
                    + "let all nodes use one site");
        }
        return stored;
    }

    private Optional<Stored> get() throws IOException {
        return stored(send(CloudCalls.Request.of("GET", service.object())));
    }

    /** Amazon denies that a missing object be read, unless the key may list the bucket. */
    private Optional<Stored> getIfVisible() throws IOException {
        var response = send(CloudCalls.Request.of("GET", service.object()));
        return response.statusCode() == HttpURLConnection.HTTP_FORBIDDEN && code(response).equals(DENIED)
                ? Optional.empty()
                : stored(response);
    }

    private Optional<Stored> stored(HttpResponse<String> response) throws IOException {
        if (response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND && NO_OBJECT.contains(code(response))) {
            return Optional.empty();
        }
        var headers = accepted(response).headers();
        return Optional.of(new Stored(response.body(),
                headers.firstValue("etag").orElseThrow(() -> fault(UNCONDITIONAL)),
                headers.allValues("x-amz-replication-status").contains("REPLICA")
                        || headers.firstValue("x-rgw-replicated-from").isPresent()));
    }

    private boolean put(WitnessDocument document, String version) throws IOException {
        return put(document.text(UUID.randomUUID()), "if-match", document.form().of(version));
    }

    /** Returns false if the object does not meet the condition. */
    private boolean put(String text, String condition, String version) throws IOException {
        var response = send(new CloudCalls.Request("PUT", service.object(), new TreeMap<>(), text)
                .with("content-type", "application/json").with(condition, version));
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
                code(response).equals(DENIED)
                        ? "refuses the credentials; they need the rights s3:GetObject and s3:PutObject"
                                + (response.request().method().equals("GET")
                                        ? ", or the object is missing"
                                        : "")
                        : "refuses the credentials; check the key, its rights and this machine's clock";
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
