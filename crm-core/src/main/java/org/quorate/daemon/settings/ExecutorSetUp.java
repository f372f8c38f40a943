package org.quorate.daemon.settings;

import java.nio.file.Path;
import org.quorate.codec.EnvironmentFile;
import org.quorate.executor.folders.ExecutorSettings;

/** Derives the executor's settings from the daemon's settings and environment. */
public final class ExecutorSetUp {

    private ExecutorSetUp() {}

    public static ExecutorSettings of(DaemonSettings settings) {
        var folders = settings.folders();
        var usual = ExecutorSettings.Folders.usual(folders.program().resolve("lib"), folders.run());
        var root = System.getenv("OCF_ROOT");
        var ocfRoot = root == null ? usual.ocfRoot() : Path.of(root);
        return new ExecutorSettings(
                new ExecutorSettings.Folders(ocfRoot, usual.ourAgents(), usual.helpers(), usual.fenceAgents(),
                        folders.run().resolve("agents"), folders.run()),
                settings.cluster() + "/" + settings.node(), ExecutorSettings.defaultParallel(),
                settings.tracking(), openFiles(), EnvironmentFile.forAgents(usual.etc()));
    }

    /** The open-file limit with which bin/quorated was started. The JVM raises its own. */
    private static String openFiles() {
        var told = System.getenv("QUORATE_OPEN_FILES");
        return told == null ? "" : told;
    }
}
