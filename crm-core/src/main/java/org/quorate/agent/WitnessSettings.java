package org.quorate.agent;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Secrets;

/** The parameters of a witness. The daemon reads them itself, and runs no agent. */
public final class WitnessSettings {

    public static final int MOST_DISKS = 3;
    private static final String HOST = "(?:[A-Za-z0-9]++(?:[.-]++[A-Za-z0-9]++)*+|\\[[0-9A-Fa-f:]++])"
            + "(?::\\d{1,5})?";
    private static final String PATH = "(?:/[\\w-][\\w.-]*+)";
    private static final String SERVER = "https?://" + HOST + "/?";
    private static final List<Setting> SETTINGS = List.of(
            new Setting("devices", "/.*", "up to three disks, as in /dev/disk/by-id/a,/dev/disk/by-id/b"),
            new Setting("sbd_device", "/.*",
                    "the same as devices, under the name that external/sbd has for it"),
            new Setting("url", "(?:https?://" + HOST + PATH + "++|s3://[a-z0-9][a-z0-9.-]++" + PATH + "*+)/?",
                    "https://ACCOUNT.blob.core.windows.net/CONTAINER or s3://BUCKET"),
            new Setting("endpoint", SERVER, "the S3 server, as in https://s3.example.com:9000"),
            new Setting("region", "[a-z0-9-]++", "the region of the bucket, as in eu-west-1"),
            new Setting("access_key", "[\\w.@+=-]++", "the id of the S3 key"),
            new Setting("secret", "\\p{Print}++",
                    "the key of the storage account, or the secret of the S3 key"),
            new Setting("identity", SERVER,
                    "the metadata service that gives this machine's "
                            + "credentials, as in http://169.254.169.254"),
            new Setting("client_id", "[\\w-]++", "the id of one of several managed identities"),
            new Setting("proxy", "http://" + HOST + "/?",
                    "an HTTP proxy, as in http://proxy.example.com:3128"),
            new Setting("ca_file", "/.*", "a file of certificates to trust in place of the system's"));

    private record Setting(String name, String form, String text) {}

    private WitnessSettings() {}

    public static AgentMetadata metadata(AgentName name) {
        return new AgentMetadata(name, "1.0", "A shared disk or an object in a cloud's storage",
                "Fences a node by a poison pill that its watchdog enforces. Set"
                        + " it up with: crm cluster witness add",
                SETTINGS.stream()
                        .map(one -> new AgentMetadata.Parameter(one.name(), "string", "", "", Set.of(),
                                one.text(), ""))
                        .toList(),
                Stream.of("start", "stop", "monitor", "list", "reboot")
                        .map(action -> new AgentMetadata.Action(action, Duration.ZERO, Duration.ZERO, 0, ""))
                        .toList());
    }

    /** The disks that the parameters name. */
    public static List<String> disks(FenceDevice device) {
        return device.parameter("devices").or(() -> device.parameter("sbd_device"))
                .map(WitnessSettings::disks).orElse(List.of());
    }

    public static List<String> disks(String list) {
        return Arrays.stream(list.split("[,;\\s]+")).filter(word -> !word.isEmpty()).toList();
    }

    /** Where the witness is, for display. */
    public static String place(FenceDevice device) {
        return device.parameter("url").orElseGet(
                () -> disks(device).isEmpty() ? "the disks of SBD_DEVICE" : String.join(", ", disks(device)));
    }

    /**
     * The first thing that is wrong with the parameters. It quotes no value, because a URL may hold a key.
     */
    public static Optional<String> problem(FenceDevice device) {
        for (var one : SETTINGS) {
            if (device.parameter(one.name())
                    .filter(value -> !Secrets.isSealed(value) && !value.matches(one.form())).isPresent()) {
                return Optional.of(one.name() + " must be " + one.text());
            }
        }
        var disks = disks(device);
        if (disks.size() > MOST_DISKS || Set.copyOf(disks).size() < disks.size()
                || disks.stream().anyMatch(disk -> !disk.startsWith("/"))) {
            return Optional.of("name up to " + MOST_DISKS + " different disks, each by its whole path");
        }
        var url = device.parameter("url");
        if (url.isPresent() != disks.isEmpty() && !device.agent().equals("external/sbd")) {
            return Optional.of("name either disks or one url");
        }
        return url.flatMap(place -> credentialsProblem(device, place.startsWith("s3:")));
    }

    private static Optional<String> credentialsProblem(FenceDevice device, boolean isS3) {
        boolean hasSecret = device.parameter("secret").isPresent();
        if (hasSecret == device.parameter("identity").isPresent()) {
            return Optional.of("give either a secret or an identity");
        }
        if (isS3 && hasSecret && device.parameter("access_key").isEmpty()) {
            return Optional.of("the secret of an S3 key needs its access_key");
        }
        return Stream.of("endpoint", "region", "access_key")
                .filter(name -> !isS3 && device.parameter(name).isPresent()).findFirst()
                .map(name -> name + " is only for s3://BUCKET");
    }
}
