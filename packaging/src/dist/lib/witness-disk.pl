#!/usr/bin/perl
# Reads and writes whole sectors of one disk for the daemon, past the page cache. It is a process of its own because
# such a call can hang for good. It exits when its input ends.
#
# usage: witness-disk.pl DEVICE
# Each line of input is one request:
#   read FIRST COUNT   a negative FIRST counts from the end; it gets fewer sectors if the disk has fewer
#   write FIRST HEX
#   claim              fails if the disk is mounted, or is part of another device
# The answer is the line "ok SECTOR-SIZE LENGTH" and then that many bytes, or the line "failed WHY".
use strict;
use warnings;
use Config;
use Fcntl qw(O_DIRECT O_EXCL O_RDONLY O_SYNC O_WRONLY SEEK_END SEEK_SET);
use constant ALIGNMENT => 4096;
# BLKSSZGET from linux/fs.h. Some processors encode the ioctl direction differently.
use constant SECTOR_SIZE => $Config{archname} =~ /^(?:powerpc|ppc|mips)/ ? 0x20001268 : 0x1268;

@ARGV == 1 or die "usage: witness-disk.pl DEVICE\n";
my ($device) = @ARGV;
my %modes = (read => O_RDONLY, write => O_WRONLY | O_SYNC, claim => O_RDONLY | O_EXCL);
local $| = 1;
while (defined(my $request = readline STDIN)) {
    my ($size, $bytes) = eval { perform(split ' ', $request) };
    print defined $size ? "ok $size " . length($bytes) . "\n$bytes" : "failed $@";
}

# The device is opened for each request, because its name can come to mean another one.
sub perform {
    my ($verb, $first, $argument) = @_;
    stat $device or die "$!\n";
    -b _ or die "is not a block device\n";
    sysopen(my $disk, $device, $modes{$verb} | O_DIRECT) or die "$!\n";
    my $packed = pack('i', 0);
    ioctl($disk, SECTOR_SIZE, $packed) or die "$!\n";
    my $size = unpack('i', $packed);
    return ($size, '') if $verb eq 'claim';
    my $offset = $first * $size + ($first < 0 ? sysseek($disk, 0, SEEK_END) : 0);
    sysseek($disk, $offset < 0 ? 0 : $offset, SEEK_SET) or die "$!\n";
    my $length = $verb eq 'read' ? $argument * $size : length($argument) / 2;
    my $buffer = '';
    vec($buffer, $length + ALIGNMENT, 8) = 0;
    my $at = -unpack('L!', pack('p', $buffer)) % ALIGNMENT;
    if ($verb eq 'read') {
        my $count = sysread($disk, $buffer, $length, $at) // die "$!\n";
        return ($size, substr($buffer, $at, $count));
    }
    substr($buffer, $at, $length, pack('H*', $argument));
    (syswrite($disk, $buffer, $length, $at) // die "$!\n") == $length or die "is too small\n";
    return ($size, '');
}
