# PID 1 of a virtual machine. It reads the lab's requests from the console, one per line, and replies there.
# The file /run/calls/N describes call N in NUL-terminated fields: the output file, NAME=value settings, an
# empty field, the program and its arguments.
#   run N           replies "@begun N PID", and later "@ended N STATUS" (128 + signal if killed)
#   signal NAME PID signals a process; a negative PID means its group, and -1 means all other processes
use strict;
use warnings;

$| = 1;
$SIG{CHLD} = "IGNORE";    # the kernel reaps the orphans that this process inherits
print "\n\@ready\n";
while (my $line = <STDIN>) {
    my ($what, @with) = split " ", $line;
    next if !defined $what;
    if ($what eq "signal") { kill @with }
    elsif ($what eq "run") { run($with[0]) }
}

# An intermediate process waits for the program, so that several programs can run at once.
sub run {
    my ($number) = @_;
    my $waits = fork;
    print "\n\@ended $number 127\n" if !defined $waits;
    return if !defined $waits || $waits;
    $SIG{CHLD} = "DEFAULT";
    my $program = fork;
    begin($number) if defined $program && !$program;
    my $status = 127;
    if ($program) {
        print "\n\@begun $number $program\n";
        waitpid $program, 0;
        $status = $? & 127 ? 128 + ($? & 127) : $? >> 8;
    }
    print "\n\@ended $number $status\n";
    exit 0;
}

sub begin {
    my ($number) = @_;
    open my $call, "<", "/run/calls/$number" or exit 127;
    my ($output, @words) = split /\0/, do { local $/; <$call> };
    close $call;
    while (@words && length(my $setting = shift @words)) {
        my ($name, $value) = split /=/, $setting, 2;
        $ENV{$name} = $value;
    }
    syscall 112;    # setsid
    open STDIN, "<", "/dev/null";
    open STDOUT, ">>", $output or exit 127;
    open STDERR, ">&", \*STDOUT;
    exec { $words[0] } @words or print STDERR "$words[0]: $!\n";
    exit 127;
}
