# Lets a child sleep in the kernel, and prints whether the guardian would doubt its freeze: FOLDER fork|write
use strict;
use warnings;
use Config;
use Socket;
use Files qw(lines put);
use Groups;
use Kernel;
use constant { CLONE_VFORK => 0x4000, SIGCHLD => 17, LIMIT_SECONDS => 30 };

my ($folder, $call) = @ARGV;
my ($clone, $splice) = $Config{archname} =~ /^x86_64/ ? (56, 275) : (220, 76);
alarm LIMIT_SECONDS;
# All children end when this process closes its end.
socketpair(my $mine, my $theirs, AF_UNIX, SOCK_STREAM, 0) or die "no socket: $!";
pipe(my $reader, my $writer) or die "no pipe: $!";

my $sleeper;
if ($call eq 'fork') {
    $sleeper = child('D', sub { syscall($clone, CLONE_VFORK | SIGCHLD, 0, 0, 0, 0) or readline $theirs });
}
else {
    # The first holds the pipe's lock while it waits for data.
    child('S', sub { syscall($splice, fileno $theirs, 0, fileno $writer, 0, 1, 0) });
    $sleeper = child('D', sub { syswrite($writer, 'x') });
}
mkdir "$folder/web";
put("$folder/web/cgroup.threads", "$sleeper\n");
Groups::begin($folder);
print Groups::waits_in_the_kernel('web') ? 'in doubt' : 'frozen';

# Returns its pid once it has been in that state at several looks in a row. A page fault is shorter.
sub child {
    my ($state, $work) = @_;
    my $pid = fork // die "cannot fork: $!";
    if (!$pid) {
        close $mine;
        $work->();
        exit 0;
    }
    my $looks = 0;
    while ($looks < 10) {
        $looks = grep({ /\) $state / } lines("/proc/$pid/stat")) ? $looks + 1 : 0;
        Kernel::sleep_ms(10);
    }
    return $pid;
}
