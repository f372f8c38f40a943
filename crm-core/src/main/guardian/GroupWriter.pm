# Has a child write to the control groups, in the order asked. Each such write waits for one lock of the whole
# machine, which a starved process can hold for seconds. The guardian must be free to send signals meanwhile. The
# child is there from the start, because a fork can wait for the same process.
package GroupWriter;
use strict;
use warnings;
use Files qw(lines);
use Groups;
use Kernel;
use Watchdog;
# The most requests that are in the pipe at once. So many never fill it, even at its least size of 4 KiB.
use constant MOST_SENT => 8;
# How long the guardian waits for one answer, in all for a child that sleeps, and for one that works, in ms.
use constant { LOOK => 2, PATIENCE => 20, LONGEST => 250 };

my %WORK = (freeze => \&Groups::freeze, kill => \&Groups::kill_members, take_in => \&Groups::take_in);
my ($child, $requests, $answers);
# The writes that are not done, oldest first. Each has the "words" of its request, and at its end "has_worked".
my @open;
my ($sent, $waited) = (0, 0);

sub begin {
    return if !Groups::are_used();
    pipe(my $asked, $requests) and pipe($answers, my $answer) or return;
    my $guardian = $$;
    $child = fork;
    return if $child || !defined $child;
    close $_ for $requests, $answers;
    open(STDOUT, '>', '/dev/null');
    local $0 = 'quorate-group-writer';
    Watchdog::let_go();
    Kernel::lock_memory();
    while (my $request = <$asked>) {
        # Another guardian takes over what a dead one has left, and the resource may then start again.
        last if getppid() != $guardian;
        syswrite($answer, perform(split ' ', $request));
    }
    exit 0;
}

sub end {
    return if !$child;
    kill 'KILL', $child;
    waitpid($child, 0);
    return;
}

# The words are a key of %WORK, and its arguments. Returns the write.
sub ask {
    my @words = @_;
    my $write = { words => \@words };
    push @open, $write;
    exchange(0);
    return $write;
}

# Waits for the writes, unless the kernel holds them up. Returns how many are still open.
sub settle {
    exchange(0);
    my $end = Kernel::boot_ms() + LONGEST;
    while (@open && Kernel::boot_ms() < $end) {
        # A child that only waits for a processor is no slower than the guardian would be.
        next if exchange(LOOK) || grep { /.*\) R / } lines("/proc/$child/stat");
        $waited += LOOK;
        last if $waited >= PATIENCE;
    }
    kill 'CONT', $child if @open;
    $waited = 0 if !@open;
    return scalar @open;
}

# Sends requests, and takes the answers that come within that many ms. Returns whether anything has happened.
sub exchange {
    my ($ms) = @_;
    return write_unaided() if !$child;
    while ($sent < @open && $sent < MOST_SENT) {
        local $SIG{PIPE} = 'IGNORE';
        syswrite($requests, "@{ $open[ $sent++ ]{words} }\n");
    }
    vec(my $ready = '', fileno $answers, 1) = 1;
    return 0 if select($ready, undef, undef, $ms / 1000) <= 0;
    sysread($answers, my $results, MOST_SENT) or return replace_child();
    $sent -= length $results;
    (shift @open)->{has_worked} = $_ for split //, $results;
    return 1;
}

sub replace_child {
    main::note('the child that writes to the groups has ended, and is replaced');
    ($child, $sent) = (undef, 0);
    write_unaided();
    begin();
    return 1;
}

sub write_unaided {
    $_->{has_worked} = perform(@{ $_->{words} }) for splice @open;
    return 1;
}

sub perform {
    my ($work, @arguments) = @_;
    return $WORK{$work}->(@arguments) ? 1 : 0;
}

1;
