# Prints "PROCESSOR FROM UNTIL", in microseconds, whenever a processor has stood still. One process on each only
# sleeps, at the highest priority, so no thread of Quorate can hold it up. Without that priority it prints nothing.
use strict;
use warnings;
use Time::HiRes qw(clock_gettime sleep CLOCK_MONOTONIC);
use constant {TICK_S => 0.02, STALL_S => 0.1};

my ($processor) = @ARGV;
if (!defined $processor) {
    for my $number (map { /(\d+)$/ } glob '/sys/devices/system/cpu/cpu[0-9]*') {
        next if fork // die "cannot fork: $!\n";
        exec('taskset', '-c', $number, 'chrt', '--fifo', 99, $^X, $0, $number) or die "taskset: $!\n";
    }
    exit;
}

local $| = 1;
my $before = clock_gettime(CLOCK_MONOTONIC);
while (sleep TICK_S) {
    my $now = clock_gettime(CLOCK_MONOTONIC);
    printf "%d %d %d\n", $processor, $before * 1e6, $now * 1e6 if $now - $before > STALL_S;
    $before = clock_gettime(CLOCK_MONOTONIC);
}
