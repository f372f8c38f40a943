# A service that only says that it runs: FILE RESOURCE TICK-MS [PLAIN|WORKERS|LOGIN|LATE_LOGIN|STRAY]
# At each tick it appends "NODE RESOURCE BORN NOW" to the file. The times are microseconds of CLOCK_MONOTONIC,
# which is one for all nodes of a laboratory. BORN tells one start of the resource from another.
# With WORKERS it keeps forking children that write too. With LOGIN it runs behind su, as another user.
# With LATE_LOGIN it gets there only after a second, when its start has long returned.
# With STRAY only a worker writes, in a session of its own, and it outlives its parent.
use strict;
use warnings;
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my ($file, $resource, $tick, $manner) = (@ARGV, 'PLAIN');
if ($manner =~ /LOGIN/) {
    sleep 1 if $manner eq 'LATE_LOGIN';
    # PAM moves a login to a cgroup of its own, where systemd runs.
    mkdir '/sys/fs/cgroup/session';
    if (open(my $group, '>', '/sys/fs/cgroup/session/cgroup.procs')) { syswrite($group, "$$\n") }
    exec 'su', '--login', '--shell=/bin/sh', "--command=exec perl $0 $file $resource $tick", 'nobody';
}
if ($manner eq 'STRAY') {
    sleep if fork // die "cannot fork: $!";
    exec 'setsid', 'perl', $0, $file, $resource, $tick;
}
open(my $name, '<', '/proc/sys/kernel/hostname') or die "no host name: $!";
chomp(my $node = <$name>);
open(my $out, '>>', $file) or die "cannot append to $file: $!";
my $born = now();
$SIG{CHLD} = 'IGNORE';
while (1) {
    # A server that gets no worker goes on without it.
    my $is_worker = $manner eq 'WORKERS' && !(fork // 1);
    for (0 .. 500 / $tick) {
        syswrite($out, "$node $resource $born " . now() . "\n") or die "cannot write: $!";
        select(undef, undef, undef, $tick / 1000);
    }
    exit 0 if $is_worker;
}

sub now { return sprintf('%.0f', clock_gettime(CLOCK_MONOTONIC) * 1e6) }
