# Supervises a daemon as quorated.service does: FILE NODE QUORATED SETTINGS
# It appends "NODE STARTED" at each start and "NODE STARTED ENDED STATUS" at each exit, with the times of
# canary.pl. After a planned restart it starts the daemon at once, as the shell does through systemd.
# It starts none while the file /run/unit-stopped exists.
use strict;
use warnings;
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my ($file, $node, $quorated, $settings) = @ARGV;
open(my $out, '>>', $file) or die "cannot append to $file: $!";
while (1) {
    select(undef, undef, undef, 0.1) while -e '/run/unit-stopped';
    my $started = now();
    my $pid = fork;
    if (!defined $pid) {
        sleep 2;
        next;
    }
    if (!$pid) {
        open(my $record, '>', '/run/daemon.pid') or die "cannot record the pid: $!";
        syswrite($record, "$$\n");
        exec 'setsid', $quorated, 'run', '--settings', $settings;
    }
    syswrite($out, "$node $started\n");
    waitpid $pid, 0;
    my $status = $? & 127 ? 128 + ($? & 127) : $? >> 8;
    syswrite($out, "$node $started " . now() . " $status\n");
    system $quorated, 'guard', '--settings', $settings;
    sleep 2 if $status != 0;
}

sub now { return sprintf('%.0f', clock_gettime(CLOCK_MONOTONIC) * 1e6 + ($ENV{STORM_CLOCK_BEHIND_US} // 0)) }
