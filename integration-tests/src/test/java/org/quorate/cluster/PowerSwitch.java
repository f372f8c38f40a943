package org.quorate.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;

/**
 * The power switch of a test's nodes. The fence agent {@code fence_lab} writes its request to the node's disk
 * and waits for an answer. Only this class turns a node off. {@code fence_cut} simulates a device that cuts
 * off a node's storage and leaves it on. Under the name {@code fence_xenapi} the cluster believes the
 * switch's status.
 */
public final class PowerSwitch implements AutoCloseable {

    /** The plug of an outlet that has no machine. It is off, and takes every command. */
    public static final String EMPTY_OUTLET = "empty";

    private static final Path BOX = Path.of("/run/disk/power");
    private static final long LOOK_MS = 20;

    /** Installs the fence agent on the node, without changing the programs of the build machine. */
    private static final String INSTALL = """
            set -e
            [ ! -e /run/sbin ] || exit 0
            mkdir -p /run/sbin /run/real-sbin /run/disk/power
            mount --bind --make-private /usr/sbin /run/real-sbin
            ln -s /run/real-sbin/* /run/sbin/
            cat >/run/sbin/fence_lab <<'END'
            #!/bin/sh
            input=$(cat)
            case $input in
            *action=metadata*)
                cat <<XML
            <?xml version="1.0"?>
            <resource-agent name="fence_lab" shortdesc="the power switch of a test">
            <parameters><parameter name="action" required="1"/><parameter name="plug" required="1"/>
            <parameter name="broken"/><parameter name="passwd"/></parameters>
            <actions>
            <action name="reboot"/><action name="off"/><action name="on"/><action name="status"/>
            <action name="monitor"/><action name="metadata"/>
            </actions></resource-agent>
            XML
                exit ;;
            *action=monitor*) exit ;;
            esac
            box=/run/disk/power
            printf 'agent=%s\\n%s\\n' "${0##*/}" "$input" >"$box/$$.new"
            mv "$box/$$.new" "$box/$$.ask"
            tries=0
            while [ ! -e "$box/$$.answer" ]; do
                tries=$((tries + 1))
                [ $tries -lt 600 ] || exit 1
                sleep 0.05
            done
            read -r answer <"$box/$$.answer"
            rm -f "$box/$$.answer"
            exit "$answer"
            END
            sed -e 's/<action name="reboot".>//' -e 's/name="on"/name="on" automatic="1"/' \\
                -e 's/<action name="off".>/<action name="off"\\/>/' /run/sbin/fence_lab >/run/sbin/fence_cut
            chmod 755 /run/sbin/fence_lab /run/sbin/fence_cut
            ln -sfn fence_lab /run/sbin/fence_xenapi
            mount --bind /run/sbin /usr/sbin
            """;

    /**
     * A node's power was off at that {@link System#nanoTime()}.
     *
     * @param begunNanos before the first of its processes was killed; thousands take seconds to end
     */
    public record Shot(String node, long begunNanos, long nanos) {}

    private final Lab lab;
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> passwords = new CopyOnWriteArrayList<>();
    private final List<Shot> shots = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private volatile boolean ended;
    private volatile boolean isBroken;

    public PowerSwitch(Lab lab) {
        this.lab = lab;
        this.thread = Thread.ofPlatform().daemon().name("power-switch").start(this::serve);
    }

    /** Installs the fence agent. Call this before the node's daemon starts. */
    public static void install(LabNode node) throws IOException {
        var output = node.exec("sh", "-c", INSTALL);
        if (output.exit() != 0) {
            throw new IOException("fence_lab cannot be installed on " + node.name() + ": " + output.text());
        }
    }

    /** The text of config-examples/mysql-drbd-pair, with this switch in place of its fence devices. */
    public static String inThePairsExample() throws IOException {
        return Files
                .readString(
                        ClusterUnderTest.HOME.resolve("config-examples/mysql-drbd-pair/mysql-drbd-pair.crm"))
                .replaceAll("fence_ipmilan params .* lanplus=1", "fence_lab params");
    }

    /**
     * The handled requests in order. Each has action, node and plug, such as {@code reboot n1 left}. The
     * questions about a node that is on are left out, because the cluster asks them at any time.
     */
    public List<String> asked() {
        return List.copyOf(asked);
    }

    /** The passwords of those requests that had one. */
    List<String> passwords() {
        return List.copyOf(passwords);
    }

    /** Fails every request until {@link #repair}. */
    public void breakDown() {
        isBroken = true;
    }

    public void repair() {
        isBroken = false;
    }

    /** The requests that turned a node off or found it off, in order. */
    public List<Shot> shots() {
        return List.copyOf(shots);
    }

    public void forget() {
        shots.clear();
        asked.clear();
        passwords.clear();
    }

    private void serve() {
        while (!ended) {
            try {
                for (var node : lab.nodes()) {
                    look(node);
                }
                Thread.sleep(LOOK_MS);
            } catch (IOException e) {
                asked.add("the power switch failed: " + e.getMessage());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void look(LabNode node) throws IOException {
        var box = node.seenFromHere(BOX);
        if (!Files.isDirectory(box)) {
            return;
        }
        var requests = new ArrayList<Path>();
        try (var files = Files.newDirectoryStream(box, "*.ask")) {
            files.forEach(requests::add);
        }
        for (var request : requests) {
            var values = new TreeMap<String, String>();
            for (var line : Files.readAllLines(request)) {
                var sides = line.split("=", 2);
                values.put(sides[0], sides.length < 2 ? "" : sides[1]);
            }
            Files.delete(request);
            var name = request.getFileName().toString().replace(".ask", ".answer");
            var made = box.resolve(name + ".new");
            // Tests hold this lock while they turn a node on.
            synchronized (lab) {
                Files.writeString(made, act(values) + "\n");
            }
            Files.move(made, box.resolve(name));
        }
    }

    private int act(Map<String, String> values) throws IOException {
        var action = values.getOrDefault("action", "");
        var target = lab.node(values.getOrDefault("nodename", ""));
        if (!action.equals("status") || !target.isAlive()) {
            asked.add(action + " " + target.name() + " " + values.getOrDefault("plug", ""));
        }
        if (values.containsKey("passwd")) {
            passwords.add(values.getOrDefault("passwd", ""));
        }
        if (isBroken || values.containsKey("broken")) {
            return 1;
        }
        if (values.getOrDefault("agent", "").equals("fence_cut")) {
            return 0;
        }
        if (values.getOrDefault("plug", "").equals(EMPTY_OUTLET)) {
            return action.equals("status") ? 2 : 0;
        }
        if (action.equals("status")) {
            return target.isAlive() ? 0 : 2;
        }
        if (!action.equals("on")) {
            long begun = System.nanoTime();
            if (target.isAlive()) {
                target.kill9();
            }
            shots.add(new Shot(target.name(), begun, System.nanoTime()));
        }
        if (!action.equals("off") && !target.isAlive()) {
            target.revive();
        }
        return 0;
    }

    @Override
    public void close() {
        ended = true;
        thread.interrupt();
    }
}
