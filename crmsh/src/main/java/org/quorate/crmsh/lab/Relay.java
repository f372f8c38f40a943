package org.quorate.crmsh.lab;

import java.net.ServerSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.Semaphore;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.IOException;
import java.util.List;

/** Offers a TCP port of the lab on this machine's loopback address, where a browser can reach it. */
public final class Relay implements AutoCloseable {

    /** Each connection costs a process in the lab. Further ones wait. */
    private static final int MOST_CONNECTIONS = 32;

    private final ServerSocket listening = new ServerSocket(0, MOST_CONNECTIONS,
            InetAddress.getLoopbackAddress());
    private final Semaphore slots = new Semaphore(MOST_CONNECTIONS);
    private final NamespaceNode client;
    private final List<String> program;

    Relay(NamespaceNode client, String address, int port) throws IOException {
        this.client = client;
        program = List.of("perl", "-e", BundledScript.of(Lab.class, "relay.pl"), "--", address,
                Integer.toString(port));
        Thread.ofPlatform().daemon().name("relay").start(this::accept);
    }

    /** As HOST:PORT. */
    public String address() {
        return "127.0.0.1:" + listening.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                slots.acquireUninterruptibly();
                var socket = listening.accept();
                Thread.ofPlatform().daemon().start(() -> serve(socket));
            }
        } catch (IOException _) {
            // The relay is closed.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            var inside = client.startPiped(program);
            var from = socket.getInputStream();
            Thread.ofPlatform().daemon().start(() -> copy(from, inside.getOutputStream()));
            copy(inside.getInputStream(), socket.getOutputStream());
        } catch (IOException _) {
            // The caller sees its connection end.
        } finally {
            slots.release();
        }
    }

    private static void copy(InputStream from, OutputStream target) {
        try (target) {
            var bytes = new byte[1 << 16];
            for (int count = from.read(bytes); count > 0; count = from.read(bytes)) {
                target.write(bytes, 0, count);
                target.flush();
            }
        } catch (IOException _) {
            // One side has gone, and the other is closed.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
