# The processes of resources that systemd runs. They stay in the control group of their unit.
#
# The run folder contains:
#   units/RESOURCE    the folder of the unit's control group
#   permits/RESOURCE  an empty file, without which systemd starts no further process of the unit
package Units;
use strict;
use warnings;
use Files qw(entries lines);

my $run;

sub begin {
    ($run) = @_;
    return;
}

sub forbid {
    my ($resource) = @_;
    unlink "$run/permits/$resource";
    return;
}

sub members {
    my ($resource) = @_;
    return grep { $_ > 1 } map { within($_) } lines("$run/units/$resource");
}

sub within {
    my ($group) = @_;
    return (lines("$group/cgroup.procs"), map { within($_) } grep { -d } entries($group));
}

# Sends SIGKILL to the members, and returns their pids.
sub kill_members {
    my ($resource) = @_;
    my @members = members($resource);
    kill 'KILL', @members;
    return @members;
}

1;
