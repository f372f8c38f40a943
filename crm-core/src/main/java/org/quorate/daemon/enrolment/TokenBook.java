package org.quorate.daemon.enrolment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.api.callers.Tokens;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.setup.DurableFile;
import org.slf4j.LoggerFactory;

/** The tokens that this node has made, in a file. It holds only their digests. Not thread-safe. */
final class TokenBook {

    /** How long an expired token is still told from a wrong one. */
    private static final Duration REMEMBERED = Duration.ofDays(1);
    private static final int MOST = 100;

    /**
     * One token.
     *
     * @param node the node that has used it; else empty
     * @param key the digest of that node's public key, with which it may ask again
     * @param replaces the number that a voter of that name had before; the node never gets it
     */
    record Entry(String digest, Instant until, String node, String key, int replaces) {

        static final int NO_VOTER = -1;

        static Entry unused(String digest, Instant until) {
            return new Entry(digest, until, "", "", NO_VOTER);
        }

        Entry usedBy(String name, String keyDigest, int number) {
            return new Entry(digest, until, name, keyDigest, number);
        }

        /** Whether the same machine has used it before. */
        boolean hasServed(Entry use) {
            return node.equals(use.node) && key.equals(use.key);
        }
    }

    private final Path file;
    private List<Entry> entries = List.of();

    /** A damaged file counts as empty: new tokens are quickly made. */
    TokenBook(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                entries = JsonAt.root(Json.read(Files.readAllBytes(file))).list("tokens", in -> new Entry(
                        in.text("digest"), in.field("until").instant(), in.text("node"), in.text("key"),
                        in.has("replaces") ? (int) in.whole("replaces") : Entry.NO_VOTER));
            }
        } catch (IOException | CodecException e) {
            LoggerFactory.getLogger(TokenBook.class).warn("the tokens in {} are void: "
                    + "{}", file, e.getMessage());
        }
    }

    static String digest(String text) {
        return Tokens.pin(text.getBytes(StandardCharsets.UTF_8));
    }

    List<Entry> entries(Instant now) {
        return entries.stream().filter(entry -> now.isBefore(entry.until().plus(REMEMBERED))).toList();
    }

    Optional<Entry> find(String digest, Instant now) {
        return entries(now).stream().filter(entry -> entry.digest().equals(digest)).findFirst();
    }

    /** Adds or replaces an entry, and returns when that is on disk. */
    void put(Entry entry, Instant now) throws IOException {
        var kept = new ArrayList<>(entries(now));
        kept.removeIf(other -> other.digest().equals(entry.digest()));
        kept.add(entry);
        if (kept.size() > MOST) {
            throw new IOException("this node has made " + MOST + " tokens within a day, which is the limit");
        }
        DurableFile.replaceSecret(file, Json.object().put("tokens", Json.list(kept,
                one -> Json.object().put("digest", one.digest()).put("until", one.until().toString())
                        .put("node", one.node()).put("key", one.key()).put("replaces", one.replaces())
                        .done()))
                .done().line());
        entries = kept;
    }
}
