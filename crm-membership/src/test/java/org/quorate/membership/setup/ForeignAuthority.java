package org.quorate.membership.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.membership.NodeName;

/** A foreign CA with the same name as the cluster's. */
public final class ForeignAuthority {

    private ForeignAuthority() {}

    /** The files of a node with its certificate; the cluster's key is the real one. */
    public static Security.Secured forge(Path folder, Security.Secured ours, NodeName node)
            throws IOException {
        var own = Files.createDirectories(folder.resolve(node.value()));
        CertificateAuthority.make(folder, CertificateAuthority.clusterOf(ours.authority())).issue(node, own);
        return new Security.Secured(ours.clusterKey(), own.resolve("ca.pem"), own.resolve("node.pem"),
                own.resolve("node-key.pem"));
    }
}
