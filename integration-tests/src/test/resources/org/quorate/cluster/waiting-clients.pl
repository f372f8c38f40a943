# The two ends of connections whose clients wait for an answer that never comes.
# usage: waiting-clients.pl serve                 accepts connections on port 7000 of every address
#        waiting-clients.pl ADDRESS COUNT FILE    connects, and adds "connected" and then "woken" to the file
use strict;
use warnings;
use Socket qw(getaddrinfo pack_sockaddr_in6 AF_INET6 IN6ADDR_ANY SOCK_STREAM SOMAXCONN);

my ($address, $count, $file) = @ARGV;
my @sockets;
if ($address eq 'serve') {
    socket(my $listener, AF_INET6, SOCK_STREAM, 0) or die "socket: $!\n";
    bind($listener, pack_sockaddr_in6(7000, IN6ADDR_ANY)) or die "bind: $!\n";
    listen($listener, SOMAXCONN);
    while (accept(my $client, $listener)) {
        push @sockets, $client;
    }
}
my ($problem, $server) = getaddrinfo($address, 7000, { socktype => SOCK_STREAM });
die "$address: $problem\n" if $problem;
for (1 .. $count) {
    socket(my $socket, $server->{family}, SOCK_STREAM, 0) or die "socket: $!\n";
    connect($socket, $server->{addr}) or die "connect: $!\n";
    push @sockets, $socket;
}
note('connected');
sysread($_, my $answer, 1) for @sockets;
note('woken');

sub note {
    my ($word) = @_;
    open(my $notes, '>>', $file) or die "$file: $!\n";
    print {$notes} "$word\n";
    close $notes;
    return;
}
