# What needs the numbers of system calls: the clock, the priority, locked memory, and what a thread is doing.
package Kernel;
use strict;
use warnings;
use Config;
use Files qw(lines put);
use constant CLOCK_BOOTTIME => 7;
use constant { SCHED_OTHER => 0, SCHED_FIFO => 1, REAL_TIME_PRIORITY => 20 };
use constant { PRIO_PROCESS => 0, LEAST_NICE => -20, SOMEWHAT_FAVOURED => -10 };
use constant MCL_CURRENT => $Config{archname} =~ /^(?:powerpc|ppc)/ ? 0x2000 : 1;

my ($clock_gettime, $sched_setscheduler, $mlockall) = numbers();
# In place of a call, the kernel shows -1 for a page fault, and a word for a thread that has woken.
my %stays_inside = map { $_ => 1 } -1, 'running', process_calls();

# The numbers of these three calls, which depend on the processor.
sub numbers {
    my $kind = $Config{archname};
    return
          $kind =~ /^x86_64/                        ? (228, 144, 151)
        : $kind =~ /^(?:aarch64|riscv64|loongarch)/ ? (113, 119, 230)
        : $kind =~ /^(?:powerpc|ppc)/               ? (246, 156, 152)
        : $kind =~ /^s390x/                         ? (260, 156, 152)
        : $kind =~ /^arm/                           ? (263, 156, 152)
        : $kind =~ /^i\d86/                         ? (265, 156, 152)
        :   die "no way to read the clock is known for $kind\n";
}

# The numbers of exit, exit_group, execve, clone and clone3, and of fork and vfork where they exist.
sub process_calls {
    my $kind = $Config{archname};
    return
          $kind =~ /^x86_64/                        ? (60, 231, 59, 56, 435, 57, 58)
        : $kind =~ /^(?:aarch64|riscv64|loongarch)/ ? (93, 94, 221, 220, 435)
        :   ();
}

# False if the thread only waits for a page, or begins or ends a process. The latter waits whenever any process of
# the machine moves between groups. True if the kernel does not tell.
sub may_reach_out {
    my ($thread) = @_;
    return !grep { /^(\S+)/ && $stays_inside{$1} } lines("/proc/$thread/syscall");
}

# Reads CLOCK_BOOTTIME in ms, which the daemon also uses. /proc/uptime is unsuitable, because in a container it may
# show the container's age.
sub boot_ms {
    my $time = pack('l! l!', 0, 0);
    syscall($clock_gettime, CLOCK_BOOTTIME, $time) == 0 or die "this kernel has no CLOCK_BOOTTIME: $!\n";
    my ($seconds, $nanoseconds) = unpack('l! l!', $time);
    return $seconds * 1000 + $nanoseconds / 1_000_000;
}

sub sleep_ms {
    my ($ms) = @_;
    my $none = '';
    select($none, undef, undef, $ms / 1000);
    return;
}

# Takes the best priority that is permitted, and opts out of the OOM killer. Returns "real-time", "nice" or "none".
sub favour_me {
    put('/proc/self/oom_score_adj', '-1000');
    return 'real-time' if schedule(SCHED_FIFO, REAL_TIME_PRIORITY);
    return setpriority(PRIO_PROCESS, 0, LEAST_NICE) ? 'nice' : 'none';
}

# For a child, which must not keep a single processor from the guardian itself.
sub step_back {
    schedule(SCHED_FIFO, REAL_TIME_PRIORITY - 1);
    return;
}

# For long work that no deadline waits for. It must not keep the processor from the daemon's heartbeats, but a
# busy machine should not put it off for seconds either.
sub give_way {
    schedule(SCHED_OTHER, 0);
    setpriority(PRIO_PROCESS, 0, SOMEWHAT_FAVOURED);
    put('/proc/self/oom_score_adj', '0');
    return;
}

sub schedule {
    my ($policy, $priority) = @_;
    my $parameters = pack('i', $priority);
    return syscall($sched_setscheduler, 0, $policy, $parameters) == 0;
}

# Keeps all present pages in memory, and returns whether that is permitted. Future pages are left out, because
# under a limit of locked memory an allocation would then fail. So call it again when the process has grown.
sub lock_memory {
    return syscall($mlockall, MCL_CURRENT) == 0;
}

1;
