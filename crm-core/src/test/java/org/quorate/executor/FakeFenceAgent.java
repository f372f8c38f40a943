package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A fence agent {@code fence_test} that only records its requests. */
public final class FakeFenceAgent {

    private static final String SCRIPT = """
            #!/bin/sh
            here=${0%/*}
            input=$(cat)
            case $input in
            *action=metadata*)
                cat "$here/metadata.xml"
                exit 0
                ;;
            esac
            echo "$input" | tr '\\n' ' ' >>"$here/asked"
            echo >>"$here/asked"
            case $input in
            *action=status*_unknown=true*) exit 1 ;;
            *action=status*power=on*) ;;
            *action=status*power=hang*) sleep 1000 ;;
            *action=status*) exit 2 ;;
            *action=list*) cat "$here/hosts"; exit ;;
            *mode=fail*) echo "no such plug" >&2; exit 1 ;;
            # The agents' library gives up on a slow device, unless it knows its caller to have a timeout.
            *mode=slow*) [ "$PCMK_service" = pacemaker-fenced ] || exit 1 ;;
            *mode=hang*) sleep 1000 ;;
            esac
            """;

    private final Path folder;

    public FakeFenceAgent(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        var file = folder.resolve("fence_test");
        Files.writeString(file, SCRIPT);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        canDo("<action name=\"reboot\"/>");
    }

    /** Installs it under a second name. */
    public void callIt(String name) throws IOException {
        Files.createSymbolicLink(folder.resolve(name), folder.resolve("fence_test"));
    }

    /** Sets the actions in its metadata. */
    public void canDo(String actions) throws IOException {
        has("", actions);
    }

    /** Sets the actions, and the parameters besides {@code plug}. */
    public void has(String parameters, String actions) throws IOException {
        Files.writeString(folder.resolve("metadata.xml"), "<resource-agent name=\"fence_test\"><parameters>"
                + "<parameter name=\"plug\"/>" + parameters + "</parameters><actions>" + actions
                + "</actions></resource-agent>");
    }

    /** Sets its answer to {@code list}. Without one, that action fails. */
    public void knows(String hosts) throws IOException {
        Files.writeString(folder.resolve("hosts"), hosts);
    }

    /** Its stdin, one line per call, without the metadata calls. */
    public List<String> asked() throws IOException {
        var file = folder.resolve("asked");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }
}
