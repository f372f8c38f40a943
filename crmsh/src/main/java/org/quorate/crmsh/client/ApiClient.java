package org.quorate.crmsh.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.codec.ChangeReplies;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.Problem;

/**
 * Calls a daemon's API with HTTP/1.1 over its unix socket or its TLS port. Calls run one at a time on a
 * persistent connection. Not thread-safe.
 */
public final class ApiClient implements Api {

    private static final int OK = 200;

    private final Path socket;
    private final Optional<Remote> remote;
    private @Nullable ClientConnection connection;

    public ApiClient(Path socket) {
        this(socket, Optional.empty());
    }

    /** @param remote used in place of the socket */
    public ApiClient(Path socket, Optional<Remote> remote) {
        this.socket = socket;
        this.remote = remote;
    }

    public Path socket() {
        return socket;
    }

    @Override
    public CallResult get(String pathAndQuery, Duration limit) {
        return call("GET", pathAndQuery, new byte[0], limit);
    }

    @Override
    public CallResult post(String path, Json body, Duration limit) {
        return call("POST", path, body.bytes(), limit);
    }

    private CallResult call(String method, String path, byte[] body, Duration limit) {
        boolean wasKept = connection != null;
        var reply = once(method, path, body, limit);
        // The daemon may have closed an idle connection. Retrying is safe, because every modifying call
        // carries an idempotency key.
        return wasKept && reply instanceof CallResult.Broken ? once(method, path, body, limit) : reply;
    }

    private CallResult once(String method, String path, byte[] body, Duration limit) {
        ClientConnection http;
        try {
            http = connected();
        } catch (IOException e) {
            return new CallResult.Unreachable(why(e));
        }
        try {
            var response = http.call(method, path, body, limit);
            if (response.isLast()) {
                close();
            }
            return read(response);
        } catch (InterruptedIOException e) {
            close();
            return new CallResult.Interrupted();
        } catch (IOException e) {
            close();
            return new CallResult.Broken(why(e));
        }
    }

    private static String why(IOException e) {
        return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    }

    private ClientConnection connected() throws IOException {
        var there = connection;
        if (there == null) {
            there = remote.isPresent()
                    ? new ClientConnection(new TlsTransport(remote.get()),
                            "Authorization: Bearer " + remote.get().token() + "\r\n")
                    : new ClientConnection(new SocketTransport(socket), "");
            connection = there;
        }
        return there;
    }

    private static CallResult read(ClientConnection.Response response) {
        try {
            var body = JsonAt.root(Json.read(response.body().array()));
            return response.status() == OK
                    ? new CallResult.Done(body)
                    : new CallResult.Refused(response.status(),
                            body.as(ChangeReplies.Refused.class).problems());
        } catch (CodecException e) {
            return new CallResult.Refused(response.status(), List.of(new Problem("",
                    "the daemon's answer (HTTP " + response.status() + ") is not understood: "
                            + e.getMessage())));
        }
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
