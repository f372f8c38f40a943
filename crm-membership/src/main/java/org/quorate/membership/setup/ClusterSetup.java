package org.quorate.membership.setup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.quorate.membership.NodeName;

/**
 * Creates the files that a new cluster needs before its first start. The target folder gets {@code ca/},
 * which must stay off the nodes, and one folder to copy to each node. A node's folder has
 * {@code cluster.key}, {@code ca.pem}, {@code node.pem}, {@code node-key.pem} and {@code data/voter.json}.
 * Only their owner can read the keys.
 */
public final class ClusterSetup {

    /** The name of the CA's folder, which is beside the nodes' folders. Lower case. */
    public static final String AUTHORITY = "ca";

    private static final int KEY_BYTES = 32;

    private final Path target;

    public ClusterSetup(Path target) {
        this.target = target;
    }

    /** Creates a cluster of these nodes and returns its id. Refuses a target that already holds a cluster. */
    public UUID make(SortedSet<NodeName> nodes) throws IOException, InterruptedException {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("a cluster needs at least one node");
        }
        for (var node : nodes) {
            refuseAuthority(node);
            if (Files.exists(folder(node))) {
                throw new IOException("there is a cluster already: " + folder(node) + " exists");
            }
        }
        var cluster = UUID.randomUUID();
        var authority = CertificateAuthority.make(privateFolder(target.resolve(AUTHORITY)), cluster);
        var key = newKey();
        var work = new ArrayList<Callable<Path>>();
        for (var node : nodes) {
            work.add(() -> make(node, cluster, key, authority));
        }
        inParallel(work);
        return cluster;
    }

    /**
     * Creates the folder of a voter that will join a running cluster. The cluster's CA, which must be in
     * {@code ca/}, issues its certificate. The cluster key is copied from the existing node {@code other}.
     */
    public void join(NodeName node, int number, NodeName other) throws IOException {
        refuseAuthority(node);
        var folder = folder(node);
        if (Files.exists(folder)) {
            throw new IOException(folder + " is the folder of an earlier voter; remove it first");
        }
        var authority = CertificateAuthority.open(target.resolve(AUTHORITY));
        var cluster = CertificateAuthority.clusterOf(target.resolve(AUTHORITY).resolve("ca.pem"));
        var key = Files.readString(folder(other).resolve("cluster.key")).strip();
        privateFolder(folder);
        writePrivate(folder.resolve("cluster.key"), key + "\n");
        authority.issue(node, folder);
        VoterMarker.joining(cluster, node, number).write(privateFolder(folder.resolve("data")));
    }

    /** Refuses a node named like the CA's folder. The CA's key must not reach any node. */
    private static void refuseAuthority(NodeName node) {
        if (node.value().equalsIgnoreCase(AUTHORITY)) {
            throw new IllegalArgumentException("no node can be named " + node);
        }
    }

    /**
     * Gives a node that still has its keys an empty data folder, so that it can return as a new voter.
     *
     * @param aside where the old folder is moved, unread and complete; for a mount point, its content is
     *     moved
     * @return where the old data is now
     */
    public static Path rejoin(Path data, VoterMarker returning, Path aside) throws IOException {
        var kept = aside;
        if (Files.exists(data)) {
            if (Files.exists(aside)) {
                throw new IOException(aside + " exists: remove or rename it");
            }
            try {
                Files.move(data, aside);
            } catch (FileSystemException e) {
                if (!Files.isDirectory(data) || Files.exists(aside)) {
                    throw e;
                }
                kept = moveInside(data, data.resolve(aside.getFileName()));
            }
        }
        returning.write(privateFolder(data));
        return kept;
    }

    /** Moves the content of a mount point, which cannot be moved itself. The marker moves last. */
    private static Path moveInside(Path data, Path aside) throws IOException {
        privateFolder(aside);
        var marker = data.resolve(VoterMarker.FILE);
        try (var files = Files.newDirectoryStream(data,
                file -> !file.equals(aside) && !file.equals(marker) && !file.endsWith("lost+found"))) {
            for (var file : files) {
                Files.move(file, aside.resolve(file.getFileName()));
            }
        }
        if (Files.exists(marker)) {
            Files.move(marker, aside.resolve(VoterMarker.FILE));
        }
        return aside;
    }

    /** Reads the cluster id from the CA certificate in a node's folder. */
    public static UUID clusterOf(Path folder) throws IOException {
        return CertificateAuthority.clusterOf(folder.resolve("ca.pem"));
    }

    private Path make(NodeName node, UUID cluster, String key, CertificateAuthority authority)
            throws IOException, InterruptedException {
        var folder = privateFolder(folder(node));
        writePrivate(folder.resolve("cluster.key"), key + "\n");
        authority.issue(node, folder);
        var data = privateFolder(folder.resolve("data"));
        new VoterMarker(cluster, node, 1, VoterMarker.Log.NEVER_STARTED).write(data);
        return folder;
    }

    public Path folder(NodeName node) {
        return target.resolve(node.value());
    }

    public Path dataFolder(NodeName node) {
        return folder(node).resolve("data");
    }

    /** The security settings of a node whose folder is still where it was created. */
    public Security.Secured security(NodeName node) {
        return security(folder(node));
    }

    /** The security settings of a node whose folder was copied to {@code folder}. */
    public static Security.Secured security(Path folder) {
        return new Security.Secured(folder.resolve("cluster.key"), folder.resolve("ca.pem"),
                folder.resolve("node.pem"), folder.resolve("node-key.pem"));
    }

    private static String newKey() {
        var bytes = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public static Path privateFolder(Path folder) throws IOException {
        Files.createDirectories(folder.toAbsolutePath().getParent());
        return Files.createDirectories(folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    static void writePrivate(Path file, String text) throws IOException {
        Files.createFile(file,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, text);
    }

    private static void inParallel(List<Callable<Path>> work) throws IOException, InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Path> result : threads.invokeAll(work)) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("set-up failed: " + e.getMessage(), e);
        }
    }
}
