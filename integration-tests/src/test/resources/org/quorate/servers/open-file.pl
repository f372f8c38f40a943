# Opens and locks a file once, and appends each line that comes to port 9000 to it: FILE
# The line "rows" gets the file's content from the server. The first error ends it, so it never opens the file again.
use strict;
use warnings;
use Fcntl qw(:flock);
use IO::Handle;
use IO::Select;
use IO::Socket::INET;
use Time::HiRes qw(sleep);

my ($name) = @ARGV;
open(my $file, '>', $name) or die "cannot open: $!\n";
flock($file, LOCK_EX) or die "cannot lock: $!\n";
my $port = IO::Socket::INET->new(LocalPort => 9000, Listen => 5) or die "cannot listen: $!\n";
my $callers = IO::Select->new($port);
local $SIG{PIPE} = 'IGNORE';
while (my @ready = $callers->can_read) {
    $_ == $port ? $callers->add(scalar $port->accept) : serve($_) for @ready;
}

sub serve {
    my ($caller) = @_;
    my $line = readline($caller) // '';
    if ($line =~ /^\d+\n/) {
        syswrite($file, $line) and $file->sync or die "cannot write: $!\n";
        sleep 0.05;
        return syswrite($caller, "written by nfs\n");
    }
    if ($line eq "rows\n") {
        open(my $rows, '-|', 'dd', "if=$name", qw(iflag=direct bs=1M status=none)) or die "cannot read: $!\n";
        print {$caller} readline $rows;
    }
    $callers->remove($caller);
    return close $caller;
}
