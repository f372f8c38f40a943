package org.quorate.crmsh.commands.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.crmsh.backup.BackupFile;
import org.quorate.crmsh.commands.configure.SealedTexts;
import org.quorate.crmsh.commands.configure.Staging;
import org.quorate.crmsh.commands.history.ReportContents;
import org.quorate.crmsh.commands.history.ReportOptions;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.history.ReportArchive;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.text.Printable;

/** {@code cluster backup} and {@code cluster restore}. */
record BackupCommands(Session session) {

    private static final int SHORTEST_PASSPHRASE = 8;

    void backUp(Arguments arguments) {
        var file = arguments.text(0);
        var status = session.clusterStatus();
        try {
            var target = Path.of(file).toAbsolutePath();
            checkTarget(target);
            var passphrase = newPassphrase();
            if (!status.quorum().isQuorate()) {
                session.warn(List.of(new Problem("this node", "has no quorum; others may have a newer "
                        + "configuration")));
            }
            var configuration = session.api().onCluster(() -> Workspace.read(session)).configuration();
            var secrets = new SealedTexts(session).opened(configuration);
            var everything = ReportOptions.ofThisNodeEver();
            ReportArchive.replace(target,
                    new BackupFile(status.source().cluster(), everything.until(), configuration, secrets,
                            new ReportContents(session, everything).collect()).encrypted(passphrase));
            session.say("saved in " + target + ": " + summary(configuration, secrets) + ", and the history");
        } catch (IOException | InvalidPathException e) {
            throw Refusal.because(file + ": cannot be written (" + e.getMessage() + ")");
        }
    }

    /** Only a backup is ever replaced. */
    private static void checkTarget(Path target) throws IOException {
        if (!Files.isDirectory(target.resolveSibling("")) || Files.isDirectory(target)) {
            throw Refusal.because(target + ": name a file in a folder that exists");
        }
        try {
            if (Files.exists(target)) {
                BackupFile.check(read(target));
            }
        } catch (BackupFile.Unusable e) {
            throw Refusal.because(target + " exists, and is no backup or a damaged one; name another file");
        }
    }

    private static byte[] read(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return in.readNBytes(BackupFile.MOST_BYTES);
        }
    }

    private String passphrase(String question) {
        return session.askSecret(question).orElseThrow(BackupCommands::noPassphrase);
    }

    private static Refusal noPassphrase() {
        return Refusal.usage("the passphrase is missing; type it, or give it on standard input");
    }

    /** Earlier releases have made backups under passphrases that they could not decode. */
    private BackupFile decrypted(byte[] bytes) throws BackupFile.Unusable {
        var passphrase = session.screen().askSecret("passphrase: ").orElseThrow(BackupCommands::noPassphrase);
        var backup = BackupFile.decrypted(bytes, passphrase.replace("\uFEFF", ""));
        if (Printable.hasLostBytes(passphrase)) {
            session.warn(List.of(new Problem("the passphrase", "is not UTF-8, so many other passphrases "
                    + "open this file too; make a new backup with a new passphrase, and delete this file")));
        }
        return backup;
    }

    private String newPassphrase() {
        var passphrase = passphrase("passphrase: ");
        if (passphrase.length() < SHORTEST_PASSPHRASE) {
            throw Refusal.because("a passphrase has at least " + SHORTEST_PASSPHRASE + " characters");
        }
        if (session.screen().traits().hasKeyboard() && !passphrase.equals(passphrase("once more: "))) {
            throw Refusal.because("the two passphrases differ; nothing was saved");
        }
        return passphrase;
    }

    private static String summary(Configuration configuration, Map<String, String> secrets) {
        return "resources: " + configuration.resources().size() + ", constraints: "
                + configuration.constraints().size() + ", secrets: " + secrets.size();
    }

    /** One commit restores everything, so an interruption leaves the old configuration or the new one. */
    void restore(Arguments arguments) {
        if (session.isOnFile()) {
            throw Refusal.because("restore changes the running cluster; leave the shadow CIB first: cib use "
                    + "live");
        }
        var status = session.clusterStatus();
        var backup = open(arguments.text(0));
        session.say("backup "
                + "of " + Printable.line(backup.cluster()) + ", " + TimeWords.local().text(backup.at()) + "; "
                + summary(backup.configuration(), backup.secrets()));
        var staging = new Staging(session);
        var wanted = new SealedTexts(session).sealedHere(
                withNodes(backup.configuration(), status.nodeNames()),
                backup.secrets(), staging.now());
        staging.workspace().stage(
                staging.workspace().difference(staging.now(), Workspace.replacing(staging.now(), wanted)));
        if (staging.isChanged()) {
            staging.announce();
            if (!session.confirms("Replace the configuration? No other cluster may run these resources.")) {
                throw Refusal.because("nothing was restored");
            }
            staging.commit(false, "cluster restore " + arguments.text(0));
            session.say("the configuration is restored");
        } else {
            session.say("the configuration is that of the backup already");
        }
        keepHistory(backup);
    }

    private BackupFile open(String file) {
        try {
            var bytes = read(Path.of(file));
            BackupFile.check(bytes);
            return decrypted(bytes);
        } catch (NoSuchFileException e) {
            throw Refusal.because(file + ": there is no such file");
        } catch (IOException | InvalidPathException e) {
            throw Refusal.because(file + ": cannot be read (" + e.getMessage() + ")");
        } catch (BackupFile.Unusable e) {
            throw Refusal.because(file + " " + e.getMessage());
        }
    }

    /** The entry of a node that is not here would show as a node that never joins. */
    private Configuration withNodes(Configuration saved, List<String> here) {
        var isHere = saved.nodes().stream()
                .collect(Collectors.partitioningBy(node -> here.contains(node.name().value())));
        session.warn(
                isHere.getOrDefault(false, List.of()).stream().map(node -> new Problem("node " + node.name(),
                        "is not in this cluster; its attributes are left out")).toList());
        return saved.withNodes(isHere.getOrDefault(true, List.of()));
    }

    /** Another cluster's history has other numbers, so it is kept apart from this one's. */
    private void keepHistory(BackupFile backup) {
        var archive = session.place().log()
                .resolveSibling("history-" + backup.at().getEpochSecond() + ".tar.gz");
        try {
            Files.createDirectories(archive.toAbsolutePath().resolveSibling(""));
            ReportArchive.pack(archive, "history", backup.history(), backup.at());
            session.say("its history: " + Hosts.line("crm", "-H", archive.toString(), "history"));
        } catch (IOException e) {
            session.warn(List.of(new Problem(archive.toString(), "the history cannot be "
                    + "written: " + e.getMessage())));
        }
    }
}
