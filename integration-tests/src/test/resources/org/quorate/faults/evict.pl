# Once a second, takes from the daemon all pages of the named files, as the kernel does when memory is short.
# The files must be copies that only this node uses.
use strict;
use warnings;
use constant {PIDFD_OPEN => 434, PROCESS_MADVISE => 440, MADV_PAGEOUT => 21};

my %meant = map { (stat)[1] => 1 } @ARGV;
while (sleep 1) {
    open(my $record, '<', '/run/daemon.pid') or next;
    my $pid = 0 + (<$record> // next);
    open(my $maps, '<', "/proc/$pid/maps") or next;
    my $process = syscall(PIDFD_OPEN, $pid, 0);
    open(my $closed_with_this_block, '<&=', $process) or next;
    for (<$maps>) {
        my ($from, $to, $inode) = /^(\w+)-(\w+) \S+ \S+ \S+ (\d+)/;
        next if !$meant{$inode};
        no warnings 'portable';
        my $range = pack('Q2', hex $from, hex($to) - hex $from);
        syscall(PROCESS_MADVISE, $process, $range, 1, MADV_PAGEOUT, 0) >= 0
            or $!{EINVAL}    # The pages are locked.
            or warn "cannot evict: $!\n";
    }
}
