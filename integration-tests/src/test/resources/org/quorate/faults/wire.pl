# Prints "SENDER RECEIVER KIND TIME" for each heartbeat that the switch delivers. The format of a heartbeat is
# in docs/design/membership.md. TIME is the kernel's stamp, so it holds even if this program is late. It is in
# microseconds of CLOCK_MONOTONIC. An ARP announcement is printed as "ADDRESS all 0 TIME".
use strict;
use warnings;
use Socket;
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC CLOCK_REALTIME);
use constant {AF_PACKET => 17, EVERY_PROTOCOL => 0x0300, SO_RCVBUFFORCE => 33, SIOCGSTAMP => 0x8906};
use constant {OUTGOING => 4, ARP => 0x0806, UDP => 17, MAGIC => 0x5148};

sub heartbeat {
    my ($packet) = @_;
    return if length $packet < 80;
    my ($version, $protocol, $magic) = unpack('C x8 C x18 n', $packet);
    return if $version != 0x45 || $protocol != UDP || $magic != MAGIC;
    return unpack('x40 C/a C/a x32 C', $packet);
}

sub announcement {
    my ($packet) = @_;
    my ($own, $asked) = unpack('x14 a4 x6 a4', $packet);
    return $own eq $asked ? (inet_ntoa($own), 'all', 0) : ();
}

# The least of several differences is the one that no preemption has enlarged.
my ($offset) = sort { $a <=> $b } map { -clock_gettime(CLOCK_MONOTONIC) + clock_gettime(CLOCK_REALTIME) } 1 .. 20;
socket(my $tap, AF_PACKET, SOCK_DGRAM, EVERY_PROTOCOL) or die "cannot tap the switch: $!\n";
setsockopt($tap, SOL_SOCKET, SO_RCVBUFFORCE, 256 << 20) or die "no room for packets: $!\n";
my $stamp = pack('q2', 0, 0);
# The first request makes the kernel stamp packets.
ioctl($tap, SIOCGSTAMP, $stamp);
$| = 1;
while (defined(my $link = recv($tap, my $packet, 200, 0))) {
    my ($type, $direction) = unpack('x2 n x6 C', $link);
    next if $direction != OUTGOING;
    my ($sender, $receiver, $kind) = $type == ARP ? announcement($packet) : heartbeat($packet);
    next if !defined $kind;
    ioctl($tap, SIOCGSTAMP, $stamp) or die "a packet has no time: $!\n";
    my ($seconds, $micros) = unpack('q2', $stamp);
    printf "%s %s %d %.0f\n", $sender, $receiver, $kind, ($seconds - $offset) * 1e6 + $micros;
}
die "cannot read from the switch: $!\n";
