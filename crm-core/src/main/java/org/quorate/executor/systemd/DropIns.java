package org.quorate.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the cluster adds to units. Of several drop-ins the last by name wins, so ours begin with a
 * tilde, which follows all letters.
 *
 * @param units systemd's folder of runtime units, which lasts until the next boot
 */
record DropIns(Path units, UnitNotes notes) {

    /** Our own unit. */
    static final String DAEMON = "quorated.service";

    private static final String OURS = "~quorate.conf";
    /** A unit may have been started by release 0.3.0, which used the second name. */
    private static final List<String> NAMES = List.of(OURS, "50-quorate.conf");
    private static final String FOLDER = ".d";

    /** For a unit that the cluster starts. At a shutdown, systemd leaves its stop to the cluster. */
    void writeForStart(String unit, String resource) throws IOException {
        write(unit, OURS, """
                [Unit]
                Description=%s, by the cluster
                Before=%s
                """.formatted(unit, DAEMON) + ofService(unit, resource));
    }

    /** For a unit that a script or an operator has started. */
    void writeIfAbsent(String unit, String resource) throws IOException {
        if (!Files.exists(folder(unit).resolve(OURS))) {
            write(unit, OURS, ofService(unit, resource));
        }
    }

    /** A companion keeps its own Restart, because no monitor would notice its crash. */
    void writeForCompanion(String unit, String resource) throws IOException {
        write(unit, ofCompanion(resource), permit(resource));
    }

    private String ofService(String unit, String resource) {
        return UnitNames.isService(unit) ? permit(resource) + "Restart=no\nRestartForceExitStatus=\n" : "";
    }

    private String permit(String resource) {
        return "[Service]\nEnvironmentFile=" + notes.permit(resource).toString().replace("%", "%%") + "\n";
    }

    private void write(String unit, String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(folder(unit)).resolve(name), text);
    }

    boolean has(String unit) {
        return NAMES.stream().anyMatch(name -> Files.exists(folder(unit).resolve(name)));
    }

    /** The other units that need the resource's permit. */
    List<String> companions(String resource) {
        return Stream.ofNullable(units.toFile().list()).flatMap(Stream::of)
                .filter(name -> name.endsWith(FOLDER)
                        && units.resolve(name).resolve(ofCompanion(resource)).toFile().exists())
                .map(name -> name.substring(0, name.length() - FOLDER.length())).toList();
    }

    /** Returns whether there were any. */
    boolean remove(String unit, String resource) throws IOException {
        boolean wereAny = false;
        for (var companion : companions(resource)) {
            wereAny |= Files.deleteIfExists(folder(companion).resolve(ofCompanion(resource)));
        }
        for (var name : NAMES) {
            wereAny |= Files.deleteIfExists(folder(unit).resolve(name));
        }
        return wereAny;
    }

    private static String ofCompanion(String resource) {
        return "~quorate-" + resource + ".conf";
    }

    private Path folder(String unit) {
        return units.resolve(unit + FOLDER);
    }
}
