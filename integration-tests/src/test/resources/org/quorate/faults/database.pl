# Leaves the traces of DRBD's primary role and of MariaDB's process, in the format of canary.pl: FILE NODE
# A line has a time that lies between two looks that found the same, so it never claims too much.
use strict;
use warnings;
use Time::HiRes qw(clock_gettime sleep CLOCK_MONOTONIC);

my ($file, $node) = @ARGV;
open(my $out, '>>', $file) or die "cannot append to $file: $!\n";
my %born;
while (1) {
    my $now = sprintf('%.0f', clock_gettime(CLOCK_MONOTONIC) * 1e6 + $ENV{STORM_CLOCK_BEHIND_US});
    my ($server) = text_of('/run/mysqld/mysqld.pid') =~ /^(\d+)$/;
    my %found = map { $_ => $born{$_} // $now } text_of('/proc/drbd') =~ m{ ro:Primary/} ? 'primary' : (),
        $server && -e "/proc/$server/exe" ? "database $server" : ();
    syswrite($out, join '', map { "$node " . s/ .*//r . " $born{$_} $now\n" } grep { $born{$_} } keys %found);
    %born = %found;
    sleep 0.1;
}

sub text_of {
    my ($name) = @_;
    open(my $handle, '<', $name) or return '';
    sysread($handle, my $text, 4096) or return '';
    return $text;
}
