# Finds the strays of a resource: its processes that have left its control group, as PAM makes a login do. It follows
# the kernel's lists of children, so its work grows with the resource, and not with the machine.
package Strays;
use strict;
use warnings;
use Files qw(entries lines name_of);
use Groups;
use Processes;
# The limit of processes that one look follows, because they may fork faster.
use constant MOST => 10_000;

my $lists_children = -e "/proc/$$/task/$$/children";

# False on a kernel that was built without CONFIG_PROC_CHILDREN. Only the known pids are found there.
sub can_be_followed {
    return $lists_children;
}

# The strays among the known pids, their descendants, and the descendants of the group's members.
sub find {
    my ($resource, @known) = @_;
    return follow(0, $resource, @known);
}

# Like find, but stops each one before it looks for its children, so that it gets no more.
sub stop {
    my ($resource, @known) = @_;
    return follow('STOP', $resource, @known);
}

sub follow {
    my ($signal, $resource, @known) = @_;
    my %seen = map { $_ => 1 } Groups::threads($resource);
    my @next = (@known, children_of(keys %seen));
    my @found;
    while (@next && @found < MOST) {
        my $pid = shift @next;
        next if $pid <= 1 || $pid == $$ || $seen{$pid}++;
        kill $signal, $pid;
        push @found, $pid;
        push @next, children_of(map { name_of($_) } entries("/proc/$pid/task"));
    }
    return if !@found;
    # A member may have been born meanwhile, and one that is exiting is no longer listed.
    my %inside = map { $_ => 1 } Groups::members($resource);
    return map { $_->{pid} } grep { !$_->{is_exiting} } map { Processes::stat_of($_) } grep { !$inside{$_} } @found;
}

sub children_of {
    my @threads = @_;
    return map { split ' ' } map { lines("/proc/$_/task/$_/children") } @threads;
}

1;
