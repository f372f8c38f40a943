package org.quorate.crmsh.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A node with its own kernel (User Mode Linux), for DRBD, watchdogs and power cuts. It sees all programs of
 * the host. Only its disk and its initially empty block device {@code /dev/loop0} survive a power cut.
 */
public final class MachineNode extends PluggedNode {

    /** The environment for JVMs. It turns off the class cache, because page faults are expensive here. */
    public static final Map<String, String> FOR_JAVA = Map.of("QUORATE_JAVA_OPTS",
            "-XX:AOTMode=off -XX:-BytecodeVerificationRemote");

    /** A small disk that all machines of a lab share. */
    public static final String SHARED_DISK = "/dev/nbd0";
    private static final Duration BOOT = Duration.ofSeconds(90);
    private static final Duration POWER_OFF = Duration.ofSeconds(10);

    private final MachineRoom room;
    private final AtomicInteger calls = new AtomicInteger();
    private @Nullable Process power;
    private @Nullable Console console;

    MachineNode(NamespaceLab lab, Place place, LabPlan.Init init) {
        super(lab, place);
        room = new MachineRoom(lab.holder(), init);
    }

    /** Only the disk is visible from outside. Any other path maps to one that does not exist. */
    @Override
    public Path seenFromHere(Path inside) {
        return inside.startsWith(DISK)
                ? diskFromHere().resolve(DISK.relativize(inside))
                : room.seenFromHere(name()).resolve("unseen" + inside);
    }

    @Override
    public boolean isAlive() {
        return power != null && power.isAlive();
    }

    @Override
    public void revive() throws IOException {
        switchOn();
        awaitBoot();
    }

    /** Powers on without waiting for the boot. */
    void switchOn() throws IOException {
        if (isAlive()) {
            throw new IOException("machine " + name() + " is on");
        }
        lab().unplug(cable());
        lab().atSwitch("link add name " + cable() + " type veth peer name " + MachineRoom.plug(name()),
                "link set " + MachineRoom.plug(name()) + " up", "link set " + cable() + " master switch up");
        var words = lab().holder().enter(lab().isRoot(), room.command(place()));
        var begun = Commands.builder(words, Map.of()).redirectErrorStream(true).start();
        power = begun;
        console = new Console(begun);
    }

    void awaitBoot() throws IOException {
        try {
            console().awaitReady(BOOT);
        } catch (IOException e) {
            throw new IOException("machine " + name() + ": " + e.getMessage(), e);
        }
    }

    /** Cuts the power before the kernel can write anything. Does nothing if the machine is off. */
    @Override
    public void kill9() throws IOException {
        var machine = power;
        if (machine == null) {
            return;
        }
        ProcessTree.onlyDescendant(machine.pid(), 2)
                .ifPresent(init -> ProcessHandle.of(init).ifPresent(ProcessHandle::destroyForcibly));
        if (!Commands.await(machine, POWER_OFF)) {
            throw new IOException("machine " + name() + " still runs " + POWER_OFF.toSeconds()
                    + " s after its power was cut");
        }
        lab().unplug(cable());
    }

    /** Simulates a hang. All processes stop, but the kernel still answers pings and replicates. */
    @Override
    public void pause() throws IOException {
        console().signal("STOP", -1);
    }

    @Override
    public void resume() throws IOException {
        console().signal("CONT", -1);
    }

    /** The kernel messages since power-on. They stay available after power-off. */
    public List<String> kernelLog() {
        return console == null ? List.of() : console.messages();
    }

    @Override
    public LabProcess start(LabCommand command) throws IOException {
        var log = command.log();
        return LabProcess.inMachine(console(), call(command.words(), command.environment(),
                log == null ? "/dev/null" : log.toString()));
    }

    @Override
    public Output exec(List<String> command, Duration limit) throws IOException {
        var number = calls.incrementAndGet();
        var output = number + ".output";
        var program = LabProcess.inMachine(console(),
                call(number, command, Map.of(), MachineRoom.CALLS + "/" + output));
        var exit = program.waitFor(limit);
        if (exit.isEmpty()) {
            console().signal("KILL", -program.pid());
            throw new IOException("not finished after " + limit.toMillis() + " ms on " + name() + ": "
                    + String.join(" ", command));
        }
        var file = room.calls(name()).resolve(output);
        var text = Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        return new Output(exit.getAsInt(), text);
    }

    private Console.Call call(List<String> words, Map<String, String> environment, String output)
            throws IOException {
        return call(calls.incrementAndGet(), words, environment, output);
    }

    private Console.Call call(int number, List<String> words, Map<String, String> environment, String output)
            throws IOException {
        var fields = new ArrayList<>(List.of(output));
        environment.forEach((name, value) -> fields.add(name + "=" + value));
        fields.add("");
        fields.addAll(words);
        Files.writeString(room.calls(name()).resolve(Integer.toString(number)),
                String.join("\0", fields) + "\0");
        return console().run(number);
    }

    private Console console() {
        if (console == null || !isAlive()) {
            throw new IllegalStateException("machine " + name() + " is off");
        }
        return console;
    }
}
