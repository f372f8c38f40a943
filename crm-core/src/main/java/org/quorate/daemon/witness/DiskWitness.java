package org.quorate.daemon.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.quorate.agent.WitnessProbe;
import org.quorate.daemon.requests.Deadlines;
import org.quorate.model.text.Durations;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessEffect.Upkeep;
import org.quorate.witness.WitnessReading;

/** Up to three disks. They are asked at once, and one that hangs is not asked again until it has answered. */
final class DiskWitness implements WitnessStore {

    private final SequencedMap<String, SbdDisk> disks = new LinkedHashMap<>();
    private final Map<String, Future<?>> open = new HashMap<>();
    private final ExecutorService threads = Executors
            .newCachedThreadPool(Thread.ofPlatform().name("witness-disk").daemon().factory());

    private interface Task {

        void on(String name, SbdDisk disk) throws IOException;
    }

    DiskWitness(List<String> names, Path script, Signer signer) {
        names.forEach(name -> disks.put(name, new SbdDisk(new DiskChannel(script, name), signer)));
    }

    @Override
    public WitnessReading read(Upkeep upkeep) {
        var answers = new ConcurrentSkipListMap<String, SbdImage>();
        var faults = onEach((name, disk) -> answers.put(name, disk.read(upkeep)));
        var found = new TreeMap<String, SbdImage>();
        answers.forEach(found::put);
        var images = new TreeMap<String, SbdImage>();
        found.forEach((name, image) -> {
            if (images.putIfAbsent(image.uuid(), image) != null) {
                faults.add(name + ": is the same disk as another of the list, or a copy of it");
            }
        });
        // Two copies would count as one mailbox, of which the reader and the writer could each see their own.
        return images.size() < found.size()
                ? WitnessReading.failed(String.join("; ", faults))
                : new WitnessReading(
                        images.values().stream().flatMap(image -> image.mailboxes().stream()).toList(),
                        (disks.size() + 1) / 2,
                        images.values().stream().map(SbdImage::timeout).reduce(WitnessReading.TIMEOUT,
                                Durations::longer),
                        "", String.join("; ", faults));
    }

    @Override
    public void write(WitnessEffect.Write write) throws IOException {
        onAll((_, disk) -> disk.write(write.target(), write.pill()));
    }

    @Override
    public void inspect(WitnessProbe probe) throws IOException {
        inTurn(disks.sequencedKeySet(), (_, disk) -> disk.inspect(probe));
    }

    @Override
    public void prepare(WitnessProbe probe) throws IOException {
        inTurn(disks.sequencedKeySet(), (_, disk) -> disk.prepare(probe));
    }

    @Override
    public void prove() throws IOException {
        inTurn(disks.sequencedKeySet(), (_, disk) -> disk.sign());
    }

    @Override
    public void undo() throws IOException {
        inTurn(disks.sequencedKeySet().reversed(), (_, disk) -> disk.undo());
    }

    /** Two names may mean one disk, which only one of them can claim, and which must be left as it was. */
    private void inTurn(Collection<String> names, Task task) throws IOException {
        require(names.stream().flatMap(name -> on(List.of(name), task).stream()).toList());
    }

    private void onAll(Task task) throws IOException {
        require(onEach(task));
    }

    private static void require(List<String> faults) throws IOException {
        if (!faults.isEmpty()) {
            throw new IOException(String.join("; ", faults));
        }
    }

    private List<String> onEach(Task task) {
        return on(disks.keySet(), task);
    }

    /** Returns what has failed. */
    private List<String> on(Collection<String> names, Task task) {
        long deadline = System.nanoTime() + Deadlines.LIMIT.toNanos();
        open.values().removeIf(Future::isDone);
        var hanging = Set.copyOf(open.keySet());
        var answers = new LinkedHashMap<String, Future<?>>();
        names.forEach(name -> answers.put(name, open.computeIfAbsent(name, _ -> threads.submit(() -> {
            task.on(name, Objects.requireNonNull(disks.get(name)));
            return name;
        }))));
        var faults = new ArrayList<String>();
        answers.forEach((name, answer) -> {
            try {
                if (hanging.contains(name)) {
                    throw Deadlines.passed();
                }
                Deadlines.await(answer, deadline);
            } catch (IOException e) {
                faults.add(name + ": " + e.getMessage());
            }
        });
        return faults;
    }

    @Override
    public void close() {
        disks.values().forEach(SbdDisk::close);
    }
}
