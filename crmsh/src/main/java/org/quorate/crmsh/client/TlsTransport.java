package org.quorate.crmsh.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import javax.net.ssl.SSLSocket;
import org.quorate.api.callers.PinnedAuthority;

/**
 * A connection to a daemon's TLS port. The token is sent only to a server that has a certificate of its CA.
 */
final class TlsTransport implements Transport {

    private static final int CONNECT_MS = 10_000;
    /** How often a read looks whether the user has interrupted. */
    private static final int LOOK_MS = 200;

    private final SSLSocket socket;

    TlsTransport(Remote remote) throws IOException {
        var pin = remote.token().substring(remote.token().lastIndexOf('.') + 1);
        try {
            var context = new PinnedAuthority(pin, _ -> true, "that machine is an arbiter or belongs to "
                    + "another cluster than this token, or all tokens have been revoked since this one "
                    + "was made").context();
            socket = (SSLSocket) context.getSocketFactory().createSocket();
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java has no TLS", e);
        }
        try {
            socket.connect(new InetSocketAddress(remote.address().host(), remote.address().port()),
                    CONNECT_MS);
            socket.setSoTimeout(CONNECT_MS);
            socket.setTcpNoDelay(true);
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[]{PinnedAuthority.PROTOCOL, "http/1.1"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
        } catch (IOException e) {
            socket.close();
            throw e instanceof UnknownHostException
                    ? new IOException("the name does not resolve", e)
                    : e.getCause() instanceof CertificateException cause
                            ? new IOException(cause.getMessage(), e)
                            : e;
        }
    }

    @Override
    public boolean read(ByteBuffer into, long deadline) throws IOException {
        while (true) {
            socket.setSoTimeout((int) Math.min(LOOK_MS, Transport.left(deadline)));
            try {
                var bytes = new byte[into.remaining()];
                int read = socket.getInputStream().read(bytes);
                into.put(bytes, 0, Math.max(0, read));
                return read > 0;
            } catch (SocketTimeoutException e) {
                // The deadline is checked again.
            }
        }
    }

    /** The kernel's limit on retransmissions ends a write to a dead host. */
    @Override
    public void write(ByteBuffer bytes, long deadline) throws IOException {
        var copy = new byte[bytes.remaining()];
        bytes.get(copy);
        socket.getOutputStream().write(copy);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
