package org.quorate.daemon.notices;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.quorate.api.routes.AttributeChange;
import org.quorate.codec.CommandCodec;
import org.quorate.daemon.process.Crash;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.model.Limits;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Printable;
import org.quorate.notice.Notice;
import org.quorate.notice.NoticeNotes;
import org.quorate.notice.NoticeRule;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Freezes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that reads this machine's notices, and takes the steps of the {@link NoticeRule}. */
public final class NoticeKeeper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NoticeKeeper.class);
    private static final Duration READ_EVERY = Duration.ofSeconds(1);
    private static final Duration SUBMIT_LIMIT = Duration.ofSeconds(1);
    /** A fault is reported after this many failed looks in a row. */
    private static final int LASTING = 3;
    /** While nothing can be read, what was begun for a notice is kept this long: twice the usual warning. */
    private static final Duration MEMORY = Duration.ofMinutes(30);

    private final NodeName self;
    private final ReplicatedState replicated;
    private final MembershipAssembly membership;
    private volatile boolean isClosed;

    private Optional<List<Notice>> notices = Optional.empty();
    /** The ids of the present notices whose approval has failed. Each is logged once. */
    private final Set<String> unapproved = new HashSet<>();
    private long readAt = System.nanoTime();
    private int failures;
    private String fault = "";

    public NoticeKeeper(NodeName self, ReplicatedState replicated, MembershipAssembly membership) {
        this.self = self;
        this.replicated = replicated;
        this.membership = membership;
    }

    public void start(URI service) {
        Thread.ofPlatform().name("notices").daemon().uncaughtExceptionHandler(Crash::end).start(() -> {
            try (var azure = new AzureNotices(service)) {
                while (!isClosed) {
                    read(azure);
                    act(azure);
                    LockSupport.parkNanos(READ_EVERY.toNanos());
                }
            }
        });
    }

    private void read(AzureNotices azure) {
        try {
            var found = azure.read();
            found.stream().filter(notice -> !notices.orElse(List.of()).contains(notice))
                    .forEach(notice -> LOG.info("the cloud announces kind={} id={} begun={}",
                            EnumWords.word(notice.kind()),
                            Printable.line(notice.id()), notice.hasBegun()));
            notices = Optional.of(found);
            unapproved.retainAll(found.stream().map(Notice::id).toList());
            readAt = System.nanoTime();
            failures = 0;
            fault = "";
        } catch (IOException e) {
            if (fault.isEmpty() && ++failures == LASTING) {
                fault = Limits.shortened(String.valueOf(e.getMessage()), Limits.MESSAGE);
                LOG.warn("the cloud's notices cannot be read: {}", fault);
            }
            if (System.nanoTime() - readAt > MEMORY.toNanos()) {
                notices = Optional.of(List.of());
            }
        }
    }

    private void act(AzureNotices azure) {
        var state = replicated.current();
        var own = state.nodes().get(self);
        if (isClosed || own == null || own.presence() != NodeStatus.Presence.MEMBER
                || !membership.lease().isHeld(membership.clock().nanos())) {
            return;
        }
        var now = Instant.now();
        var rule = notices.map(known -> new NoticeRule(state, self, known, now));
        var changes = rule.map(NoticeRule::drainChange).orElseGet(TreeMap::new);
        var told = Freezes.arePossible(state)
                ? fault
                : "upgrade all nodes, and type: crm cluster turn-on-graces";
        if (!told.equals(own.attributes().getOrDefault(NoticeNotes.FAULT, ""))) {
            changes.put(NoticeNotes.FAULT, told);
        }
        rule.flatMap(NoticeRule::graceChange).ifPresent(this::submit);
        if (!changes.isEmpty()) {
            submit(AttributeChange.of(state, self, changes, Duration.ZERO, now));
        } else if (failures == 0) {
            rule.map(NoticeRule::ready).orElse(List.of()).forEach(notice -> approve(azure, notice));
        }
    }

    /** The next look repeats a command that is lost. */
    private void submit(Command command) {
        var _ = membership.log().submit(CommandCodec.encode(command), SUBMIT_LIMIT);
    }

    private void approve(AzureNotices azure, Notice notice) {
        try {
            azure.approve(notice);
            LOG.info("this node is ready, and has approved id={}", Printable.line(notice.id()));
        } catch (IOException e) {
            if (unapproved.add(notice.id())) {
                LOG.warn("not approved id={}, trying again each second: {}", Printable.line(notice.id()),
                        e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
