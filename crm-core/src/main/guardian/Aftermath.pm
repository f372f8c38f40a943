# What follows a pause or a kill, and may take long or hang: searches, moves between groups, and commands. Children
# do it, so that later deadlines and the watchdog do not wait. A kill ends, and its resource can be opened again, only
# when they have.
#
# The run folder contains:
#   undo/RESOURCE  commands that remove its routes and the like: one per line, with tabs between the words
package Aftermath;
use strict;
use warnings;
use Budget;
use Closings;
use Files qw(lines);
use Groups;
use Kernel;
use Processes;
use Units;
use Watchdog;
# The limit of rounds of killing. Several are needed, because a process may fork meanwhile.
use constant ROUNDS => 20;
use constant BETWEEN_ROUNDS_MS => 2;
# How long a command may take, in seconds, and a child, in ms.
use constant { COMMAND_LIMIT => 2, CHILD_LIMIT => 10_000 };
use constant WNOHANG => 1;

my ($run, $remove_addresses);
# The cases of kills that have not ended, by resource. Each has the lanes that it waits for.
my %dying;
# A lane runs one child at a time, for all the cases that have gathered meanwhile. Only the sweep is no part of
# the deadline's work, and has no real-time priority.
my %lanes = (
    starts  => { work => \&end_starts },
    outside => { work => \&end_outsiders },
    undo    => { work => \&undo },
    sweep   => { work => \&sweep },
);

sub begin {
    ($run, $remove_addresses) = @_;
    return;
}

sub of_pauses {
    my @cases = @_;
    push @{ $lanes{sweep}{waiting} }, map { { resource => $_->{resource}, is_paused => 1 } } @cases;
    return;
}

# Nothing starts while a resource is closed. So a second kill can end with the first.
sub of_kills {
    my @cases = @_;
    for my $case (@cases) {
        my $resource = $case->{resource};
        if ($dying{$resource}) {
            push @{ $dying{$resource}{orders} }, @{ $case->{orders} };
            next;
        }
        $dying{$resource} = $case;
        Closings::tell_daemon($case->{orders}[0], 'processes ' . keys %{ $case->{killed} });
        my @needed = $case->{is_outside} ? 'outside' : ($case->{start} ? 'starts' : (), 'sweep');
        push @needed, 'undo' if -e "$run/undo/$resource";
        push @{ $lanes{$_}{waiting} }, $case for @needed;
        $case->{lanes} = { map { $_ => 1 } @needed };
    }
    return;
}

# Collects the children that have ended, and starts new ones. Returns whether there is more to do. On a crowded
# machine a fork can wait for over 100 ms, so no sweep begins while a deadline is near.
sub advance {
    my ($is_deadline_near) = @_;
    my %ended;
    while ((my $child = waitpid(-1, WNOHANG)) > 0) {
        $ended{$child} = 1;
    }
    for my $name (sort keys %lanes) {
        my $lane = $lanes{$name};
        if ($lane->{child} && !$ended{ $lane->{child} } && Kernel::boot_ms() > $lane->{began} + CHILD_LIMIT) {
            main::note("gave up on a child after @{[ CHILD_LIMIT ]} ms: $name");
            kill 'KILL', $lane->{child};
            $ended{ $lane->{child} } = 1;
        }
        finish($name) if $lane->{child} && $ended{ $lane->{child} };
        start($name) if !$lane->{child} && $lane->{waiting} && !($name eq 'sweep' && $is_deadline_near);
    }
    return scalar grep { $_->{child} || @{ $_->{waiting} // [] } } values %lanes;
}

sub start {
    my ($name) = @_;
    my $lane = $lanes{$name};
    my $cases = delete $lane->{waiting};
    return if !@$cases;
    @$lane{qw(cases began)} = ($cases, Kernel::boot_ms());
    $lane->{child} = fork;
    return if $lane->{child};
    if (defined $lane->{child}) {
        Watchdog::let_go();
        Kernel::step_back();
        $lane->{work}->(@$cases);
        exit 0;
    }
    main::note("cannot start a process, so the guardian itself does this: $name: $!");
    $lane->{work}->(@$cases) if $name ne 'sweep';
    end_groups(grep { !$_->{is_paused} } @$cases);
    return finish($name);
}

sub finish {
    my ($name) = @_;
    my $lane = $lanes{$name};
    Budget::searched(Kernel::boot_ms() - $lane->{began}) if $name eq 'outside';
    my @cases = @{ $lane->{cases} };
    delete @$lane{qw(child cases)};
    Budget::down(map { @{ $_->{orders} // [] } } @cases) if $name eq 'outside' || $name eq 'starts';
    delete $_->{lanes}{$name} for @cases;
    my @ended = grep { $_->{orders} && !%{ $_->{lanes} } } @cases or return;
    for my $case (@ended) {
        delete $dying{ $case->{resource} };
        unlink map { "$run/$_/$case->{resource}" } qw(addresses paused);
        Closings::move_on($_, 'killed') for @{ $case->{orders} };
    }
    main::note('gave up resources: ' . join ' ', map { $_->{resource} } @ended);
    return;
}

# What a start has brought up may have left the group already. It can only be among the newest processes.
sub end_starts {
    my @cases = @_;
    my $newest = sub { Processes::since(map { $_->{start} } @cases) };
    end_processes($newest, @cases);
    $remove_addresses->(@cases);
    end_processes($newest, @cases) if read_pid_files(@cases);
    return;
}

sub end_outsiders {
    my @cases = @_;
    end_processes(\&Processes::all, @cases);
    $remove_addresses->(grep { $_->{start} } @cases);
    end_processes(\&Processes::all, @cases) if read_pid_files(@cases);
    end_groups(@cases);
    return;
}

# Looks for what nobody expected outside the groups. It kills that, or moves it into its frozen group.
sub sweep {
    my @cases = @_;
    Kernel::give_way();
    my @killed = grep { !$_->{is_paused} } @cases;
    end_processes(\&Processes::all, @killed) if @killed;
    end_groups(@killed);
    my %paused = map { $_->{resource} => 1 } grep { $_->{is_paused} } @cases or return;
    my %inside = map { my $resource = $_; map { $_ => $resource } Groups::members($resource) } keys %paused;
    my %found = Processes::search(sub { $paused{ $_[0] } }, \%inside, Processes::all());
    for my $pid (grep { !$inside{$_} && -e "$run/paused/$found{$_}" } keys %found) {
        Groups::take_in($found{$pid}, $pid) or kill 'KILL', $pid;
    }
    return;
}

# Returns whether they name a process.
sub read_pid_files {
    my @cases = @_;
    my $found = 0;
    for my $case (grep { $_->{start} } @cases) {
        my @pids = (Processes::in_pid_files($case->{start}), Processes::recorded($case->{resource}),
            Units::members($case->{resource}));
        push @{ $case->{known} }, @pids;
        $found += @pids;
    }
    return $found;
}

# Kills the resources' processes among those that $candidates lists. Repeats that until no new one is found.
sub end_processes {
    my ($candidates, @cases) = @_;
    my %case_of = map { $_->{resource} => $_ } @cases;
    my $is_meant = sub { $case_of{ $_[0] } };
    my %known = map { my $case = $_; map { $_ => $case->{resource} } @{ $case->{known} } } @cases;
    my %killed;
    for (1 .. ROUNDS) {
        my %found = Processes::search($is_meant, \%known, $candidates->());
        my @new = grep { !$killed{$_}++ } keys %found or last;
        kill 'KILL', @new;
        %known = (%known, %found);
        for my $pid (@new) {
            my $case = $case_of{ $found{$pid} };
            Closings::tell_daemon($case->{orders}[0], 'processes 1') if $case && !$case->{killed}{$pid}++;
        }
        Kernel::sleep_ms(BETWEEN_ROUNDS_MS);
    }
    return;
}

# A frozen group is thawed only when all its processes have their signal, so that none of them runs again.
sub end_groups {
    my @cases = @_;
    for (1 .. ROUNDS) {
        last if !grep { Processes::stat_of($_) }
            map { (Groups::kill_members($_->{resource}), Units::kill_members($_->{resource})) } @cases;
        Kernel::sleep_ms(BETWEEN_ROUNDS_MS);
    }
    Groups::thaw($_->{resource}) for @cases;
    return;
}

# A command fails if its work is done already, so their status is ignored.
sub undo {
    my @cases = @_;
    my @children;
    for my $command (map { lines("$run/undo/$_->{resource}") } @cases) {
        my $child = fork // next;
        push @children, $child and next if $child;
        my @words = split /\t/, $command;
        alarm COMMAND_LIMIT;
        exec { $words[0] } @words or exit 1;
    }
    waitpid($_, 0) for @children;
    return;
}

1;
