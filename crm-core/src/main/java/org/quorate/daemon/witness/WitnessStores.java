package org.quorate.daemon.witness;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.Vault;
import org.quorate.agent.WitnessSettings;
import org.quorate.codec.EnvironmentFile;
import org.quorate.daemon.requests.CloudCalls;
import org.quorate.daemon.witness.WitnessStore.Signer;
import org.quorate.model.Secrets;

/**
 * Opens the store that a device's parameters name.
 *
 * @param script {@code witness-disk.pl}
 * @param etc the folder below which SBD has its settings
 */
public record WitnessStores(Signer signer, Vault vault, Path script, Path etc) {

    public WitnessStore open(FenceDevice configured) throws IOException {
        var device = completed(configured);
        var problem = WitnessSettings.problem(device);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        var url = device.parameter("url");
        if (url.isEmpty()) {
            return new DiskWitness(WitnessSettings.disks(device), script, signer);
        }
        var identity = server(device, "identity").map(CloudIdentity::new);
        ObjectService service = url.get().startsWith("s3:")
                ? new S3Objects(device, identity)
                : new AzureBlobs(device, identity);
        server(device, service instanceof S3Objects ? "endpoint" : "url");
        return new ObjectWitness(service,
                new CloudCalls(server(device, "proxy"), device.parameter("ca_file")), signer);
    }

    private static Optional<URI> server(FenceDevice device, String name) throws IOException {
        try {
            var uri = device.parameter(name).map(URI::create);
            uri.ifPresent(place -> InetSocketAddress.createUnresolved(place.getHost(),
                    Math.max(0, place.getPort())));
            return uri;
        } catch (IllegalArgumentException e) {
            throw new IOException(name + " must have a host name or an address, and a port below 65536", e);
        }
    }

    private FenceDevice completed(FenceDevice device) throws IOException {
        var parameters = new TreeMap<>(device.parameters());
        for (var parameter : parameters.entrySet()) {
            if (Secrets.isSealed(parameter.getValue())) {
                parameter.setValue(vault.open(parameter.getValue()).orElseThrow(() -> new IOException(
                        parameter.getKey() + " was sealed in another cluster; set it again")));
            }
        }
        if (device.agent().equals("external/sbd") && WitnessSettings.disks(device).isEmpty()) {
            parameters.put("devices", disksOfSbd());
        }
        return new FenceDevice(device.id(), device.agent(), parameters);
    }

    private String disksOfSbd() throws IOException {
        var disks = "";
        for (var file : List.of(etc.resolve("sysconfig/sbd"), etc.resolve("default/sbd"))) {
            if (disks.isEmpty()) {
                disks = EnvironmentFile.read(file).getOrDefault("SBD_DEVICE", "").strip();
            }
        }
        if (disks.isEmpty()) {
            throw new IOException("there is no SBD_DEVICE in /etc/sysconfig/sbd or "
                    + "/etc/default/sbd; set the parameter sbd_device");
        }
        return disks;
    }
}
