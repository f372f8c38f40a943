# Leaves the trace of addresses, in the format of canary.pl: FILE NODE RESOURCE=ADDRESS...
# An address is on this node if a socket can be bound to it. A line has a time that lies between two looks
# that found it, so it never claims too much.
use strict;
use warnings;
use Socket;
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my ($file, $node, @pairs) = @ARGV;
my %address = map { split /=/ } @pairs;
open(my $out, '>>', $file) or die "cannot append to $file: $!";
my %born;
while (1) {
    for my $resource (keys %address) {
        my $now = sprintf('%.0f', clock_gettime(CLOCK_MONOTONIC) * 1e6);
        socket(my $socket, AF_INET, SOCK_DGRAM, 0) or die "socket: $!";
        if (!bind($socket, pack_sockaddr_in(0, inet_aton($address{$resource})))) { delete $born{$resource} }
        elsif ($born{$resource}) { syswrite($out, "$node $resource $born{$resource} $now\n") }
        else { $born{$resource} = $now }
    }
    select(undef, undef, undef, 0.005);
}
