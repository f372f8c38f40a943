# Prints the body of the daemon's answer to a GET of the path in the argument. Exits with 1 if there is none.
use strict;
use warnings;
use IO::Socket::UNIX;

# A caller that polls must not take the machine's only processor.
sleep 1;
alarm 10;
my $daemon = IO::Socket::UNIX->new(Peer => '/run/quorate/quorate.sock') or exit 1;
print {$daemon} "GET $ARGV[0] HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
local $/ = undef;
my ($body) = (<$daemon> // q{}) =~ m{\AHTTP/1[.]1[ ]200[ ].*?\r\n\r\n(.*)}xs or exit 1;
print $body;
