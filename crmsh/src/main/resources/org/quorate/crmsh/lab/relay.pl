# Connects standard input and output to a TCP port. Arguments: ADDRESS PORT. Ends when either side does.
use strict;
use warnings;
use IO::Socket::INET;

my $peer = IO::Socket::INET->new(PeerAddr => $ARGV[0], PeerPort => $ARGV[1], Timeout => 2) or exit 1;
$peer->setsockopt(Socket::IPPROTO_TCP(), Socket::TCP_NODELAY(), 1);
STDOUT->autoflush(1);
my $both = '';
vec($both, fileno $_, 1) = 1 for (\*STDIN, $peer);
while (select(my $ready = $both, undef, undef, undef) > 0) {
    for ([\*STDIN, $peer], [$peer, \*STDOUT]) {
        my ($from, $to) = @$_;
        next unless vec($ready, fileno $from, 1);
        sysread($from, my $bytes, 65536) or exit 0;
        print {$to} $bytes or exit 0;
    }
}
