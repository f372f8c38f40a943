#!/usr/bin/perl
# Makes a file of the host a block device that all machines share. It is the server of the kernel's NBD driver.
# A loop device would not do, because it reads the machine's own cache of the file. That cache ends when the file is
# closed, so each request opens it anew.
#
# usage: shared-disk.pl FILE DEVICE
# It returns when the device works, and leaves two processes.
use strict;
use warnings;
use Fcntl qw(O_RDONLY O_RDWR SEEK_END SEEK_SET);
use Socket qw(AF_UNIX SOCK_STREAM);
# From linux/nbd.h.
use constant { SET_SOCK => 0xab00, SET_BLKSIZE => 0xab01, SET_SIZE => 0xab02, DO_IT => 0xab03 };
use constant { READ => 0, WRITE => 1, REQUEST_BYTES => 28, REPLY_MAGIC => 0x67446698 };
use constant { SECTOR_BYTES => 512, LOOKS => 3000, LOOK_SECONDS => 0.01 };

@ARGV == 2 or die "usage: shared-disk.pl FILE DEVICE\n";
my ($file, $device) = @ARGV;
socketpair(my $kernel, my $server, AF_UNIX, SOCK_STREAM, 0) or die "socketpair: $!\n";
sysopen(my $disk, $device, O_RDWR) or die "$device: $!\n";
ioctl($disk, SET_BLKSIZE, SECTOR_BYTES) and ioctl($disk, SET_SIZE, 0 + -s $file)
    and ioctl($disk, SET_SOCK, fileno $kernel) or die "$device: $!\n";
in_background(sub { ioctl($disk, DO_IT, 0) });
in_background(\&serve);
for (1 .. LOOKS) {
    exit 0 if sysseek($disk, 0, SEEK_END) > 0;
    select undef, undef, undef, LOOK_SECONDS;    ## no critic (ProhibitSleepViaSelect)
}
die "$device has not come up\n";

sub in_background {
    my ($work) = @_;
    return if fork // die "fork: $!\n";
    $work->();
    exit 0;
}

sub serve {
    while (read($server, my $request, REQUEST_BYTES)) {
        my ($verb, $handle, $offset, $length) = unpack 'x6 n a8 Q> N', $request;
        sysopen(my $image, $file, ($verb == WRITE ? O_RDWR : O_RDONLY)) or die "$file: $!\n";
        sysseek($image, $offset, SEEK_SET) or die "$file: $!\n";
        my $found = '';
        if ($verb == READ) {
            sysread($image, $found, $length) == $length or die "$file: $!\n";
        } elsif ($verb == WRITE) {
            read($server, my $bytes, $length) == $length or die "$device has ended\n";
            syswrite($image, $bytes) == $length or die "$file: $!\n";
        }
        close $image;
        syswrite($server, pack('N N a8', REPLY_MAGIC, 0, $handle) . $found) or die "$device: $!\n";
    }
    return;
}
