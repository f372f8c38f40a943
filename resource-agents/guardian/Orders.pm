# Reads the daemon's orders, and says what is due. Times are in ms of CLOCK_BOOTTIME.
#
# The run folder contains:
#   deadline  two equal lines "BASE DAEMON-PID DAEMON-START-TICKS". A base of 0 means none. The pid is 0 until a
#             new daemon gives its own orders, so that it is not killed for inherited ones.
#   holds     the line of "deadline" that these holds replace, then the line that goes with them, then for each
#             resource "RESOURCE pause|kill LATEST AFTER-BASE ...". It is due at LATEST, or AFTER-BASE ms after
#             the base if that is earlier. Either may be "-".
#   enforced  "RESOURCE TIME": its deadlines up to that time are enforced. The next guardian must not take a
#             resource that was killed for one that it can pause.
#   exempt    resources to leave alone, one per line; only from earlier releases
# The holds count only if "deadline" has their writer's start ticks. Otherwise a daemon of an earlier release wrote
# it, and all resources but the exempt ones are due at the base.
package Orders;
use strict;
use warnings;
use Files qw(lines replace);
use constant NEVER => 9**9**9;
# The limit of attempts to read files that change meanwhile.
use constant TRIES => 10;

my ($run, $deadlines, $file);
my ($base, $pid, $start, $is_listed);
my ($inode, $replaced) = (0, '');
my (@own, @holds);
# The earliest LATEST and AFTER-BASE of the holds that are still to be enforced.
my ($latest, $after_base) = (NEVER, NEVER);
# The time up to which each resource's deadlines are enforced, and the same without holds.
my %enforced;
my $all_enforced = 0;

sub begin {
    ($run, my $now) = @_;
    %enforced = map { @$_ } grep { $_->[1] <= $now } map { [split] } lines("$run/enforced");
    $deadlines = record("$run/deadline") or die "$run/deadline: $!\n";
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
# with the old base, a resource that is being resumed would be overdue.
sub look {
    my @numbers;
    for (1 .. TRIES) {
        @numbers = numbers($deadlines);
        last if ((stat "$run/holds")[1] // 0) == $inode;
        read_holds();
    }
    ($base, $pid, $start) = "@numbers" eq $replaced ? @own : @numbers;
    $is_listed = @own && $start == $own[2];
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
            my ($resource, $how, @times) = split ' ', $line, 5;
            push @holds, [ $resource, $how, map { $_ eq '-' ? NEVER : $_ } @times[ 0, 1 ] ];
        }
    }
    find_earliest();
}

sub find_earliest {
    ($latest, $after_base) = (NEVER, NEVER);
    for my $hold (@holds) {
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
    return due_at(@$hold[ 2, 3 ]) > ($enforced{ $hold->[0] } // -(NEVER));
}

# The daemon's pid and start ticks.
sub daemon {
    return ($pid, $start);
}

# The next deadline that is not enforced yet, or NEVER. It looks at each hold only once one has been due.
sub next_deadline {
    my ($now) = @_;
    return $base > $all_enforced ? $base : NEVER if !$is_listed;
    my $next = due_at($latest, $after_base);
    return $next if $next > $now;
    $next = NEVER;
    for my $hold (grep { is_open($_) } @holds) {
        my $due = due_at(@$hold[ 2, 3 ]);
        $next = $due if $due < $next;
    }
    return $next;
}

# Takes what is due: a test for the resources to kill, and the resources to pause.
sub take_due {
    my ($now) = @_;
    if (!$is_listed) {
        $all_enforced = $now;
        my %exempt = map { $_ => 1 } lines("$run/exempt");
        return sub { !$exempt{ $_[0] } };
    }
    my %due = map { $_->[0] => $_->[1] } grep { is_open($_) && due_at(@$_[ 2, 3 ]) <= $now } @holds;
    $enforced{$_} = $now for keys %due;
    return (sub { ($due{ $_[0] } // '') eq 'kill' }, sort grep { $due{$_} eq 'pause' } keys %due);
}

# Call this when what was due has been enforced.
sub done {
    my @resources = grep { $enforced{$_} } map { $_->[0] } @holds;
    replace("$run/enforced", join '', map { "$_ $enforced{$_}\n" } @resources);
}

1;
