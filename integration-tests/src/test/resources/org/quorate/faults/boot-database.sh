# Boots a node of a storm on a database, and stays as its supervisor: NODE HOME ZERO
# ZERO is the wall time at which the host's CLOCK_MONOTONIC began, in microseconds. A virtual machine's own clocks
# differ from the host's, but the host dates the files of its disk. Those dates are whole seconds, so the
# difference is largest, and true, just after one has begun.
# shellcheck shell=sh
set -e
node=$1 home=$2
cd /run/disk
[ "$node" = arbiter ] || STORM_CLOCK_BEHIND_US=$(perl -MTime::HiRes=clock_gettime -e '
    sub behind { unlink "now"; open my $new, ">", "now" or die "now: $!"; (stat $new)[9] - clock_gettime(1) }
    my ($end, @seen) = clock_gettime(1) + 1.2;
    push @seen, behind() while clock_gettime(1) < $end;
    printf "%.0f", (sort { $b <=> $a } @seen)[0] * 1e6 - shift' "$3")
export STORM_CLOCK_BEHIND_US
if [ "$node" != arbiter ]; then
    echo "booted at $(date +%T)" >>kernel.log
    dmesg --follow --time-format iso >>kernel.log &
    nice -n -15 perl database.pl signs "$node" &
fi
exec perl unit.pl daemons "$node" "$home/bin/quorated" /run/disk/quorate/quorated.conf >/dev/null 2>>quorated.log
