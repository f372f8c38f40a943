# Lists, removes and restores this node's addresses through rtnetlink(7), because starting a command may take too long.
package Addresses;
use strict;
use warnings;
use Socket qw(AF_INET AF_INET6 MSG_DONTWAIT SOCK_RAW inet_pton);
# Constants from netlink(7), rtnetlink(7) and netdevice(7).
use constant { NETLINK => 16, REQUEST => 1, ACKNOWLEDGE => 4, DUMP => 0x300, CREATE_EXCLUSIVELY => 0x600 };
use constant { NEW_ADDRESS => 20, REMOVE_ADDRESS => 21, GET_ADDRESSES => 22 };
use constant { ADDRESS => 1, LOCAL => 2, PERMANENT => 0x80, NAME_OF_INTERFACE => 0x8910 };

# Normalizes "ADDRESS/PREFIX INTERFACE".
sub normal {
    my ($address, $rest) = split m{/}, $_[0], 2;
    my $bytes = inet_pton($address =~ /:/ ? AF_INET6 : AF_INET, $address);
    return unpack('H*', $bytes // '') . '/' . ($rest // '');
}

sub all {
    my @found;
    socket(my $kernel, NETLINK, SOCK_RAW, 0) or return;
    send($kernel, pack('L S S L L x8', 24, GET_ADDRESSES, REQUEST | DUMP, 1, 0), 0) or return;
    while (defined recv($kernel, my $answer, 65536, MSG_DONTWAIT)) {
        while (length $answer >= 16) {
            my ($length, $type) = unpack('L S', $answer);
            return @found if $type != NEW_ADDRESS;
            push @found, address($kernel, substr($answer, 16, $length - 16));
            substr($answer, 0, $length + 3 & ~3) = '';
        }
    }
    return @found;
}

sub address {
    my ($kernel, $told) = @_;
    my (undef, $prefix, $flags, undef, $index) = unpack('C4 L', $told);
    my %attributes;
    for (my $at = 8; $at + 4 <= length $told;) {
        my ($length, $type) = unpack('S S', substr($told, $at, 4));
        $attributes{$type} = substr($told, $at + 4, $length - 4);
        $at += $length + 3 & ~3 || last;
    }
    my $bytes = $attributes{&LOCAL} // $attributes{&ADDRESS};
    my $interface = pack('x16 i x20', $index);
    ioctl($kernel, NAME_OF_INTERFACE, $interface);
    $interface = unpack('Z*', $interface);
    # Exclude addresses with a lifetime (DHCP, autoconfiguration) and those that the kernel assigns itself.
    my $automatic = $bytes =~ /^(?:\x7f...|\xa9\xfe..|\xfe[\x80-\xbf].{14}|\0{15}\x01)$/s;
    return {
        name           => unpack('H*', $bytes) . "/$prefix $interface",
        interface      => $interface,
        told           => $told,
        may_be_brought => $flags & PERMANENT && !$automatic,
    };
}

sub remove {
    my ($address) = @_;
    # Without this, removing an address would also remove the others in its network.
    if (open(my $file, '>', "/proc/sys/net/ipv4/conf/$address->{interface}/promote_secondaries")) {
        syswrite($file, '1');
    }
    return change(REMOVE_ADDRESS, 0, $address->{told});
}

# Puts an IPv4 address back as the kernel described it, with its label and scope. Others are left to their agent.
sub restore {
    my ($told) = @_;
    return unpack('C', $told) == AF_INET && change(NEW_ADDRESS, CREATE_EXCLUSIVELY, $told);
}

sub change {
    my ($type, $flags, $told) = @_;
    socket(my $kernel, NETLINK, SOCK_RAW, 0) or return 0;
    send($kernel, pack('L S S L L', 16 + length $told, $type, REQUEST | ACKNOWLEDGE | $flags, 1, 0) . $told, 0);
    recv($kernel, my $answer, 65536, MSG_DONTWAIT);
    return length $answer >= 20 && unpack('x16 l', $answer) == 0;
}

1;
