# Reads the daemon's orders, and says what is due. Times are in ms of CLOCK_BOOTTIME.
#
# The run folder contains:
#   deadline  two equal lines "BASE DAEMON-PID DAEMON-START-TICKS". A base of 0 means none. The pid is 0 until a
#             new daemon gives its own orders, so that it is not killed for inherited ones.
#   holds     the line of "deadline" that these holds replace, then the line that goes with them, then for each
#             resource "RESOURCE pause|kill LATEST AFTER-BASE ...". It is due at LATEST, or AFTER-BASE ms after
#             the base if that is earlier. Either may be "-". The tenth and twelfth words are the times in ns at which
#             the node gives the resource up and at which it is due. The guardian may act between the two.
#   enforced  "RESOURCE TIME": its deadlines up to that time are enforced. The next guardian must not take a
#             resource that was killed for one that it can pause.
package Orders;
use strict;
use warnings;
use Files qw(lines replace);
use constant NEVER => 9**9**9;
# The limit of attempts to read files that change meanwhile.
use constant TRIES => 10;

my ($run, $deadlines, $file);
my ($base, $pid, $start);
my ($inode, $replaced) = (0, '');
my (@own, @holds);
# The earliest LATEST and AFTER-BASE of the holds that are still to be enforced.
my ($latest, $after_base) = (NEVER, NEVER);
# How many holds have a deadline, and by how much the guardian may act before any of them.
my ($guarded, $may_be_early) = (0, 0);
# The time up to which each resource's deadlines are enforced.
my %enforced;
# The deadline of each resource that was enforced ahead of its time. An earlier one is still open.
my %enforced_early;

sub begin {
    ($run, my $now) = @_;
    %enforced = map { @$_ } grep { $_->[1] <= $now } map { [split] } lines("$run/enforced");
    $deadlines = record("$run/deadline");
}

# Opens a file of two equal lines, which may be overwritten at any time.
sub record {
    my ($name) = @_;
    open(my $handle, '<', $name) or return;
    return { file => $handle, text => '', numbers => [ 0, 0, 0 ] };
}

# The record's numbers. While the lines differ, a write is in progress and the previous numbers stay valid.
sub numbers {
    my ($record) = @_;
    for (1 .. TRIES) {
        sysseek($record->{file}, 0, 0);
        sysread($record->{file}, my $text, 256);
        last if ($text //= '') eq $record->{text};
        my ($one, $other) = split /\n/, $text;
        next if !defined $other || $one ne $other;
        @$record{qw(text numbers)} = ($text, [ map { $_ + 0 } split ' ', $one ]);
        last;
    }
    return @{ $record->{numbers} };
}

# Reads the orders. The daemon writes the holds first. Until it has written the base too, the holds supply it:
# with the old base, a resource that is being resumed would be overdue. Returns whether the holds have changed.
sub look {
    my $before = $inode;
    my @numbers;
    for (1 .. TRIES) {
        @numbers = $deadlines ? numbers($deadlines) : (0, 0, 0);
        last if ((stat "$run/holds")[1] // 0) == $inode;
        read_holds();
    }
    ($base, $pid, $start) = "@numbers" eq $replaced ? @own : @numbers;
    return $inode != $before;
}

# The file stays open, so that no later one gets its inode.
sub read_holds {
    ($inode, $replaced, @own) = (0, '');
    @holds = ();
    if (open($file, '<', "$run/holds")) {
        $inode = (stat $file)[1];
        $replaced = join ' ', split ' ', <$file>;
        @own = split ' ', <$file>;
        while (my $line = <$file>) {
            my ($resource, $how, @times) = split ' ', $line;
            my $slack = @times > 9 ? ($times[9] - $times[7]) / 1_000_000 : 0;
            push @holds, [ $resource, $how, (map { $_ eq '-' ? NEVER : $_ } @times[ 0, 1 ]), $slack ];
        }
    }
    find_earliest();
}

sub find_earliest {
    ($latest, $after_base) = (NEVER, NEVER);
    my @guarded = grep { $_->[2] < NEVER || $_->[3] < NEVER } @holds;
    ($guarded, $may_be_early) = (scalar @guarded, @guarded ? NEVER : 0);
    for my $hold (@guarded) {
        $may_be_early = $hold->[4] if $hold->[4] < $may_be_early;
        $latest = $hold->[2] if $hold->[2] < $latest;
        $after_base = $hold->[3] if $hold->[3] < $after_base;
    }
}

sub due_at {
    my ($at_latest, $offset) = @_;
    return $base && $base + $offset < $at_latest ? $base + $offset : $at_latest;
}

sub is_open {
    my ($hold) = @_;
    my $due = due_at(@$hold[ 2, 3 ]);
    return $due > ($enforced{ $hold->[0] } // -(NEVER)) && $due != ($enforced_early{ $hold->[0] } // -(NEVER));
}

sub guarded {
    return ($guarded, $may_be_early);
}

# Pairs of a resource and its deadline, for those that have one.
sub deadlines {
    return map { @$_ } grep { $_->[1] < NEVER } map { [ $_->[0], due_at(@$_[ 2, 3 ]) ] } @holds;
}

# The daemon's pid and start ticks.
sub daemon {
    return ($pid, $start);
}

# The next deadline that is not enforced yet, or NEVER. It looks at each hold only once one has been due.
sub next_deadline {
    my ($now) = @_;
    my $next = due_at($latest, $after_base);
    return $next if $next > $now;
    $next = NEVER;
    for my $hold (grep { is_open($_) } @holds) {
        my $due = due_at(@$hold[ 2, 3 ]);
        $next = $due if $due < $next;
    }
    return $next;
}

# Takes what is due within the lead, each as [RESOURCE, HOW, DEADLINE].
sub take_due {
    my ($now, $lead) = @_;
    my @due = grep { $_->[2] <= $now + $lead }
        map { [ @$_[ 0, 1 ], due_at(@$_[ 2, 3 ]) ] } grep { is_open($_) } @holds;
    ($enforced{ $_->[0] }, $enforced_early{ $_->[0] }) = ($now, $_->[2]) for @due;
    return @due;
}

# Call this when what was due has been enforced.
sub done {
    my @resources = grep { $enforced{$_} } map { $_->[0] } @holds;
    replace("$run/enforced", join '', map { "$_ $enforced{$_}\n" } @resources);
}

1;
