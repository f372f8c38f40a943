package org.quorate.daemon.enrolment;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Instant;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import org.quorate.api.callers.PinnedAuthority;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;

/** The desk's protocol: one line of JSON each way, over TLS 1.3. The desk shows a certificate of the CA. */
final class JoinWire {

    /** The desk listens this far above the log's port. */
    static final int ABOVE_THE_LOG = 2;
    static final int USUAL_PORT = 7482;

    /** No node can have this name, so none can pose as the desk. */
    private static final String DESK = "quorate enrolment";

    /** In bytes. Anyone can send a request; only an answer holds a keyring. */
    static final int LONGEST_REQUEST = 16_384;
    static final int LONGEST_ANSWER = 262_144;

    private JoinWire() {}

    static SSLContext ofDesk(CertificateAuthority authority) throws GeneralSecurityException, IOException {
        var keys = Pem.newKeys();
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(new KeyManager[]{Pem.keyManager(keys.getPrivate(),
                Pem.certificate(authority.certify(DESK, keys.getPublic(), Instant.now())),
                Pem.certificate(authority.own()))}, null, null);
        return context;
    }

    static SSLContext ofCaller(JoinToken token) throws GeneralSecurityException {
        return new PinnedAuthority(token.pin(), ("CN=" + DESK)::equals,
                "it is not the cluster that made this token").context();
    }

    /** Proves that a caller has the key that it names. A used token thus serves nobody else. */
    static String proof(PrivateKey key, String secret) throws GeneralSecurityException {
        return Pem.proof(key, DESK + secret);
    }

    static boolean proves(String proof, PublicKey key, String secret) throws GeneralSecurityException {
        return Pem.proves(proof, key, DESK + secret);
    }

    static void send(Socket socket, Json.Fields message) throws IOException {
        socket.getOutputStream().write((message.done().line() + "\n").getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream().flush();
    }

    static JsonAt receive(Socket socket, int longest) throws IOException {
        var line = new ByteArrayOutputStream();
        var in = socket.getInputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || line.size() == longest) {
                throw new IOException(next < 0 ? "the connection was closed" : "the message is too long");
            }
            line.write(next);
        }
        return JsonAt.root(Json.read(line.toByteArray()));
    }
}
