package org.quorate.membership.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.membership.NodeName;

/** A foreign CA with the same name as the cluster's. */
public final class ForeignAuthority {

    private ForeignAuthority() {}

    /** Creates a node's files with a certificate from the foreign CA and the real cluster key. */
    public static Security.Secured forge(Path folder, Security.Secured ours, NodeName node)
            throws IOException {
        var own = Files.createDirectories(folder.resolve(node.value()));
        CertificateAuthority.make(folder, CertificateAuthority.clusterOf(ours.authority())).issue(node, own);
        return new Security.Secured(ours.clusterKey(), own.resolve("ca.pem"), own.resolve("node.pem"),
                own.resolve("node-key.pem"));
    }
}
