# Finds, freezes and kills the processes of resources. $is_meant is a test of a resource's name.
#
# The run folder contains:
#   operations/*             the /proc stat line of each running agent
#   services/RESOURCE        "PID START-TICKS" of services that cannot be found through their agent's environment
#                            marks, session or control group
#   services-begun/RESOURCE  "SINCE-TICKS PID-FILE" while the agent may be starting such a service
package Processes;
use strict;
use warnings;
use Files qw(entries lines name_of put those_of);
use constant ROUNDS => 20;
# How long a killed agent may take to end, in ms.
use constant ENDING_LIMIT => 5;

my ($run, $token, $cgroups);

sub begin {
    ($run, $token, $cgroups) = @_;
}

sub stat_of {
    my ($of) = @_;
    open(my $file, '<', "/proc/$of/stat") or return;
    my $line = <$file>;
    return if !defined $line;
    my @fields = split ' ', substr($line, rindex($line, ')') + 2);
    return if $fields[0] eq 'Z' || $fields[0] eq 'X';
    return { pid => $of, parent => $fields[1], session => $fields[3], start => $fields[19] };
}

sub runs {
    my ($of, $since) = @_;
    return 0 if $of <= 1;
    my $stat = stat_of($of);
    return $stat && $stat->{start} == $since;
}

# Whether the process of a /proc stat line still runs.
sub still_runs {
    my ($pid, $rest) = $_[0] =~ /^(\d+) .*\) (.*)$/ or return 0;
    return runs($pid, (split ' ', $rest)[19] // 0);
}

sub groups {
    my ($is_meant) = @_;
    return $cgroups eq '-' ? () : grep { -d } those_of($is_meant, $cgroups);
}

# The processes of a control group and of its subgroups.
sub members {
    my ($group) = @_;
    return (lines("$group/cgroup.procs"), map { members($_) } grep { -d } entries($group));
}

# Kills the control groups' processes. A frozen one is thawed only afterwards, for the agent's stop.
sub kill_groups {
    my @groups = groups(@_);
    my %killed;
    for (1 .. ROUNDS) {
        my @found = grep { stat_of($_) } map { members($_) } @groups;
        last if !@found;
        # Kill each whole group, including processes being forked. Needs Linux 5.14 or later.
        put("$_/cgroup.kill", '1') for @groups;
        kill 'KILL', @found;
        @killed{@found} = ();
        select(undef, undef, undef, 0.002);
    }
    put("$_/cgroup.freeze", '0') for @groups;
    return scalar keys %killed;
}

# Kills the processes with our environment marks and the detached services, with their children and the
# sessions that they lead. Repeats until none is left.
sub kill_all {
    my ($is_meant, $services) = @_;
    my %killed;
    for (1 .. ROUNDS) {
        my @found = keys %{ owners($is_meant, $services, \%killed) };
        last if !@found;
        kill 'KILL', @found;
        $killed{$_} = 1 for @found;
        select(undef, undef, undef, 0.002);
    }
    return scalar keys %killed;
}

# The resource of each process that is found from marks, detached services and the $known processes.
sub owners {
    my ($is_meant, $services, $known) = @_;
    my %all;
    opendir(my $proc, '/proc') or return {};
    for my $entry (grep { /^\d+$/ && $_ != $$ } readdir $proc) {
        my $stat = stat_of($entry) or next;
        $all{$entry} = $stat;
    }
    my %found = (%$known, $services->($is_meant, \%all));
    for my $pid (keys %all) {
        my $resource = mark_of($pid);
        $found{$pid} = $resource if defined $resource && $is_meant->($resource);
    }
    my $before;
    do {
        $before = keys %found;
        for my $stat (values %all) {
            my $resource = $found{ $stat->{parent} } // $found{ $stat->{session} } // next;
            $found{ $stat->{pid} } //= $resource;
        }
    } while (keys %found > $before);
    return { map { $_ => $found{$_} } grep { $all{$_} } keys %found };
}

sub mark_of {
    my ($of) = @_;
    open(my $file, '<', "/proc/$of/environ") or return;
    local $/;
    my $text = <$file> // return;
    return if index("\0$text\0", "\0QUORATE_NODE=$token\0") < 0;
    return "\0$text" =~ /\0QUORATE_RESOURCE=([^\0]*)/ ? $1 : undef;
}

# The detached services that the daemon recorded, as pairs of pid and resource.
sub noted_services {
    my ($is_meant, $all) = @_;
    my @found;
    for my $file (those_of($is_meant, "$run/services")) {
        for my $line (lines($file)) {
            my ($pid, $start) = split ' ', $line;
            push @found, $pid, name_of($file) if $all->{$pid} && $all->{$pid}{start} == $start;
        }
    }
    return @found;
}

# The same for agents that are still running. Their pid files may be stale.
sub begun_services {
    my ($is_meant, $all) = @_;
    my @found;
    for my $note (those_of($is_meant, "$run/services-begun")) {
        for my $line (lines($note)) {
            my ($since, $file) = split ' ', $line, 2;
            my ($pid) = map { /^\s*(\d+)\s*$/ } (lines($file))[0] // '';
            push @found, $pid, name_of($note) if defined $pid && $all->{$pid} && $all->{$pid}{start} >= $since;
        }
    }
    return @found;
}

# A live daemon first records a service, then removes its "begun" file. Reading in the opposite order always
# finds one of the two.
sub new_services {
    return (begun_services(@_), noted_services(@_));
}

# Kills the running agents, with their process groups.
sub kill_agents {
    my ($is_meant) = @_;
    for my $line (grep { still_runs($_) } map { lines($_) } entries("$run/operations")) {
        my ($pid) = split ' ', $line;
        my $resource = mark_of($pid);
        kill 'KILL', -$pid if defined $resource && $is_meant->($resource);
    }
}

# Asks the kernel to freeze the resource. Returns false if that is impossible.
sub freeze {
    my ($resource) = @_;
    return 0 if $cgroups eq '-';
    mkdir "$cgroups/$resource";
    return put("$cgroups/$resource/cgroup.freeze", '1');
}

sub is_frozen {
    my ($resource) = @_;
    return scalar grep { $_ eq 'frozen 1' } lines("$cgroups/$resource/cgroup.events");
}

# Those of the resources that have a process outside their control group. An agent that was just killed has left
# its group a moment before it is gone, so the search is repeated if all such processes end that soon.
sub escaped {
    my %outside = outside(@_);
    for (1 .. ENDING_LIMIT) {
        last if !%outside;
        select(undef, undef, undef, 0.001);
        next if grep { stat_of($_) } keys %outside;
        %outside = outside(@_);
        last;
    }
    return values %outside;
}

# The processes of the resources that are outside their control group, as pairs of pid and resource.
sub outside {
    my %meant = map { $_ => 1 } @_;
    my %inside;
    for my $resource (keys %meant) {
        $inside{$_} = $resource for members("$cgroups/$resource");
    }
    my $owners = owners(sub { $meant{ $_[0] } }, \&noted_services, \%inside);
    return map { $_ => $owners->{$_} } grep { ($inside{$_} // '') ne $owners->{$_} } keys %$owners;
}

1;
