# Finds the processes of resources. Only search() looks at the machine's other processes.
#
# The run folder contains:
#   operations/*             the /proc stat line of each running agent. The name ends in @RESOURCE if it has one.
#   services/RESOURCE        "PID START-TICKS" of the service in the agent's pid file
#   ancestors/RESOURCE       "PID START-TICKS" of each process in the control group whose parent is not in it
#   services-begun/RESOURCE  "SINCE-TICKS PID-FILE" while the agent may be starting such a service
#   starts/RESOURCE          "LAST-PID FORKS": the kernel's counters when the resource's last start began
#   outside/RESOURCE         exists if the daemon could not move a process into the resource's control group
package Processes;
use strict;
use warnings;
use Files qw(entries lines name_of);
# Pids are given out in a circle. With fewer forks than this part of it, the kernel has not gone round.
use constant PART_OF_A_ROUND => 8;
# From linux/sched.h.
use constant PF_EXITING => 4;

my ($run, $token);

sub begin {
    ($run, $token) = @_;
    return;
}

sub stat_of {
    my ($of) = @_;
    open(my $file, '<', "/proc/$of/stat") or return;
    my $line = <$file>;
    return if !defined $line;
    my @fields = split ' ', substr($line, rindex($line, ')') + 2);
    return if $fields[0] eq 'Z' || $fields[0] eq 'X';
    return { pid => $of, parent => $fields[1], session => $fields[3], start => $fields[19],
        is_exiting => $fields[6] & PF_EXITING };
}

sub runs {
    my ($of, $since) = @_;
    return 0 if $of <= 1;
    my $stat = stat_of($of);
    return $stat && $stat->{start} == $since;
}

# Whether the process of a /proc stat line still runs.
sub still_runs {
    my ($line) = @_;
    my ($pid, $rest) = $line =~ /^(\d+) .*\) (.*)$/ or return 0;
    return runs($pid, (split ' ', $rest)[19] // 0);
}

# The number of the machine's processes, which /proc has as its number of links.
sub count {
    return (stat '/proc')[3] // 0;
}

# Kills the running agents of these resources, with their process groups.
sub kill_agents {
    my %meant = map { $_ => 1 } @_;
    for my $record (grep { /@([^@\/]+)$/ && $meant{$1} } entries("$run/operations")) {
        kill 'KILL', map { -(split ' ')[0] } grep { still_runs($_) } lines($record);
    }
    return;
}

# The recorded processes of a resource that still run.
sub recorded {
    my ($resource) = @_;
    my %records = map { $_ => [split] } map { lines("$run/$_/$resource") } qw(services ancestors);
    return map { $_->[0] } grep { runs(@$_) } values %records;
}

sub is_known_outside {
    my ($resource) = @_;
    return -e "$run/outside/$resource";
}

sub is_any_known_outside {
    return scalar(my @all = entries("$run/outside"));
}

# What is known of the resource's running start, or nothing if none runs.
sub start_of {
    my ($resource) = @_;
    return if !-e "$run/services-begun/$resource";
    my ($last_pid, $forks) = map { split ' ' } lines("$run/starts/$resource");
    return { last_pid => $last_pid, forks => $forks, pid_files => [ lines("$run/services-begun/$resource") ] };
}

# The processes in the pid files of a start, unless they are older than it. The files' disk may hang.
sub in_pid_files {
    my ($start) = @_;
    my @found;
    for my $line (@{ $start->{pid_files} }) {
        my ($since, $file) = split ' ', $line, 2;
        my ($pid) = map { /^\s*(\d+)\s*$/ } (lines($file))[0] // '';
        my $stat = defined $pid && stat_of($pid);
        push @found, $pid if $stat && $stat->{start} >= $since;
    }
    return @found;
}

sub all {
    opendir(my $proc, '/proc') or return;
    return grep { /^\d+$/ && $_ != $$ } readdir $proc;
}

# The processes that may have begun since one of these starts began. All others are none of theirs.
sub since {
    my @starts = @_;
    my @all = all();
    my ($last, $most) = map { (lines("/proc/sys/kernel/$_"))[0] } qw(ns_last_pid pid_max);
    my ($forks) = map { /^processes (\d+)/ } lines('/proc/stat');
    return @all if grep { !defined } $last, $most, $forks, map { $_->{forks} } @starts;
    my ($first) = sort { $a->{forks} <=> $b->{forks} } @starts;
    return @all if $forks - $first->{forks} > $most / PART_OF_A_ROUND;
    my ($span) = sort { $b <=> $a } map { ($last - $_->{last_pid}) % $most } @starts;
    return grep { ($last - $_) % $most < $span } @all;
}

# The resource of each of the pids that has our marks, is known, descends from such a process, or is in a session
# that one leads. $known maps pids to resources, and $is_meant is a test of a resource's name.
sub search {
    my ($is_meant, $known, @pids) = @_;
    my @alive = map { stat_of($_) } @pids;
    my %found = %$known;
    for my $pid (map { $_->{pid} } @alive) {
        my $resource = mark_of($pid);
        $found{$pid} = $resource if defined $resource && $is_meant->($resource);
    }
    my $before;
    do {
        $before = keys %found;
        for my $stat (@alive) {
            my $resource = $found{ $stat->{parent} } // $found{ $stat->{session} } // next;
            $found{ $stat->{pid} } //= $resource;
        }
    } while (keys %found > $before);
    return map { $_ => $found{$_} } grep { defined $found{$_} } map { $_->{pid} } @alive;
}

sub mark_of {
    my ($of) = @_;
    open(my $file, '<', "/proc/$of/environ") or return;
    local $/ = undef;
    my $text = <$file> // return;
    return if index("\0$text\0", "\0QUORATE_NODE=$token\0") < 0;
    return "\0$text" =~ /\0QUORATE_RESOURCE=([^\0]*)/ ? $1 : ();
}

1;
