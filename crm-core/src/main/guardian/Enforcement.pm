# Pauses and kills resources. What is done here takes the same time however many other processes the machine has,
# and nothing here waits for them. Aftermath does the rest.
#
# The run folder contains:
#   paused/RESOURCE     exists from before a resource is frozen until it is resumed or killed
#   addresses/RESOURCE  the addresses that the resource added, as lines "ADDRESS/PREFIX INTERFACE"
#   addresses-before/RESOURCE  while the agent runs: all addresses that existed before it, in the same format.
#                       A line "only ADDRESS..." names the only new addresses that can be the resource's.
#
# An order is a hash from Closings. A case is all that is under way for one resource:
#   resource, orders    its name, and the orders that end with the case
#   start               what Processes knows of its start, if one was running
#   known               the pids that it is known to have had
#   is_outside          whether it may have processes that only a search finds
#   strays              for a pause, the pids that were outside its control group at the last look
#   killed              the pids that were killed, as keys
#   keeps_an_address    whether the kernel has refused to remove one
#   write               for a pause, the write that freezes its group; see GroupWriter
#   was_held_up         whether that write had to wait for the kernel
#   confirm_by          for a pause, the time by which the kernel must have confirmed the freeze
package Enforcement;
use strict;
use warnings;
use Addresses;
use Aftermath;
use Budget;
use Closings;
use Files qw(entries lines put);
use GroupWriter;
use Groups;
use Kernel;
use Processes;
use Strays;
use Units;
# The least and the most time that the kernel has to confirm a freeze, in ms.
use constant { SHORTEST_FREEZE => 10, LONGEST_FREEZE => 1000 };

my $run;
# The cases whose freeze is not confirmed yet, by resource.
my %freezing;

sub begin {
    ($run) = @_;
    Aftermath::begin($run, \&remove_addresses);
    return;
}

# Carries out orders. $due_of gives a resource's deadline. Returns the number of addresses removed.
sub enforce {
    my ($due_of, @orders) = @_;
    my %cases;
    for my $order (@orders) {
        my $resource = $order->{resource};
        $cases{$resource} //= delete $freezing{$resource} // { resource => $resource, orders => [] };
        push @{ $cases{$resource}{orders} }, $order;
    }
    my (@frozen, @killed);
    for my $case (@cases{ sort keys %cases }) {
        look_at($case);
        my $is_frozen = may_pause($case) && freeze($case);
        push @{ $is_frozen ? \@frozen : \@killed }, $case;
    }
    kill_processes(@killed);
    Processes::kill_agents(keys %cases);
    GroupWriter::settle();
    my $removed = remove_addresses(@frozen, @killed);
    my $now = Kernel::boot_ms();
    for my $case (@frozen) {
        my ($left) = (sort { $a <=> $b } SHORTEST_FREEZE, $due_of->($case->{resource}) - $now, LONGEST_FREEZE)[1];
        $case->{confirm_by} //= $now + $left;
        $freezing{ $case->{resource} } = $case;
    }
    Aftermath::of_kills(@killed);
    return $removed;
}

sub look_at {
    my ($case) = @_;
    my $resource = $case->{resource};
    # The daemon records a service first, and then removes the note of its start.
    $case->{start} //= Processes::start_of($resource);
    $case->{known} = [ Processes::recorded($resource) ];
    $case->{is_outside} = !Groups::are_used() || Processes::is_known_outside($resource)
        || !Strays::can_be_followed() && Strays::find($resource, @{ $case->{known} });
    return;
}

# What its agent was starting cannot be resumed. The start that belongs to a resume can be repeated.
sub may_pause {
    my ($case) = @_;
    my $resource = $case->{resource};
    return !$case->{is_outside} && (!$case->{start} || -e "$run/paused/$resource")
        && !grep({ $_->{how} eq 'kill' } @{ $case->{orders} }) && !grep { /^kill/ } Closings::states_of($resource);
}

sub freeze {
    my ($case) = @_;
    put("$run/paused/$case->{resource}", "\n") or return 0;
    $case->{write} //= GroupWriter::ask(freeze => $case->{resource});
    return 1;
}

# Signals wait for no lock. The write to the group also gets the processes that are born meanwhile.
sub kill_processes {
    my @cases = @_;
    for my $case (@cases) {
        Units::forbid($case->{resource});
        push @{ $case->{known} }, Units::members($case->{resource});
        # Children outside the group are found only while their parents live. Until then those must not run.
        push @{ $case->{known} }, Strays::stop($case->{resource}, @{ $case->{known} });
        kill 'STOP', map { ($_, -$_) } @{ $case->{known} };
    }
    for my $case (@cases) {
        my @members = grep { $_ > 1 } Groups::members($case->{resource});
        $case->{killed} = { map { $_ => 1 } @members, @{ $case->{known} } };
        kill 'KILL', @members;
        GroupWriter::ask(kill => $case->{resource});
        kill 'KILL', map { ($_, -$_) } @{ $case->{known} } if !$case->{is_outside};
        Closings::move_on($_, 'killing') for @{ $case->{orders} };
    }
    return;
}

# Ends the pauses that are certain, and kills what is not frozen in time. A process that only waits for a processor
# counts as frozen, because it will not return to its program. Returns whether a freeze is still open.
sub confirm {
    my (@paused, @killed);
    for my $case (@freezing{ sort keys %freezing }) {
        my $is_late = Kernel::boot_ms() >= $case->{confirm_by};
        if (!$case->{write}{has_worked}) {
            $case->{was_held_up} = 1;
            my $is_refused = defined $case->{write}{has_worked};
            # An earlier pause, or another guardian, may have made the same write.
            push @killed, delete $freezing{ $case->{resource} }
                if $is_refused || $is_late && !Groups::is_told_to_freeze($case->{resource});
            next;
        }
        my $is_frozen = !@{ $case->{strays} // [] } && Groups::is_frozen($case->{resource});
        # A process can still leave while its group is freezing, so the last look comes after that.
        gather_strays($case) if !$case->{strays} || @{ $case->{strays} } || $is_frozen || $is_late;
        next if (!$is_frozen || @{ $case->{strays} }) && !$is_late;
        delete $freezing{ $case->{resource} };
        my $is_certain = !$case->{keeps_an_address} && !@{ $case->{strays} }
            && ($is_frozen || !Groups::waits_in_the_kernel($case->{resource}));
        push @{ $is_certain ? \@paused : \@killed }, $case;
    }
    kill_processes(@killed);
    Budget::down(map { @{ $_->{orders} } } grep { $_->{was_held_up} || @{ $_->{strays} } } @killed);
    # An agent may have added one before it was killed.
    remove_addresses(grep { $_->{start} } @paused);
    Closings::move_on($_, 'paused') for map { @{ $_->{orders} } } @paused;
    main::note('paused ' . join ' ', map { $_->{resource} } @paused) if @paused;
    main::note('not frozen in time: ' . join ' ', map { $_->{resource} } @killed) if @killed;
    Aftermath::of_pauses(@paused);
    Aftermath::of_kills(@killed);
    return scalar keys %freezing;
}

# A stray freezes when it enters the group. A signal would be faster, but its parent would notice that.
sub gather_strays {
    my ($case) = @_;
    my %earlier = map { $_ => 1 } @{ $case->{strays} // [] };
    $case->{strays} = [ Strays::find($case->{resource}, @{ $case->{known} }) ];
    GroupWriter::ask(take_in => $case->{resource}, $_) for grep { !$earlier{$_} } @{ $case->{strays} };
    return;
}

# Removes the addresses of resources, and those that their running agents added. Spares those of other resources.
sub remove_addresses {
    my @cases = @_;
    # The daemon writes the second file before it removes the first.
    my %before = map { $_->{resource} => [ lines("$run/addresses-before/$_->{resource}") ] } @cases;
    my %case_of;
    for my $case (@cases) {
        $case_of{ Addresses::normal($_) } = $case for lines("$run/addresses/$case->{resource}");
    }
    my @starting = grep { @{ $before{ $_->{resource} } } } @cases;
    return 0 if !%case_of && !@starting;
    my @there = Addresses::all();
    my %recorded = map { Addresses::normal($_) => 1 } map { lines($_) } @starting ? entries("$run/addresses") : ();
    for my $case (@starting) {
        $case_of{$_} //= $case for grep { !$recorded{$_} } added($before{ $case->{resource} }, @there);
    }
    my $removed = 0;
    for my $address (grep { $case_of{ $_->{name} } } @there) {
        my $case = $case_of{ $address->{name} };
        if (Addresses::remove($address)) {
            Closings::tell_daemon($case->{orders}[0], 'address ' . unpack('H*', $address->{told}));
            $removed++;
        }
        elsif (grep { $_->{name} eq $address->{name} } Addresses::all()) {
            main::note("the kernel does not remove an address of $case->{resource}");
            $case->{keeps_an_address} = 1;
        }
    }
    return $removed;
}

# The names of the addresses that are new since a file of addresses-before was written, and may be the agent's.
sub added {
    my ($lines, @there) = @_;
    my %earlier = map { Addresses::normal($_) => 1 } grep { m{/} } @$lines;
    my @new = map { $_->{name} } grep { $_->{may_be_brought} && !$earlier{ $_->{name} } } @there;
    my ($named) = $lines->[0] =~ /^only(.*)/ or return @new;
    my %only = map { Addresses::normal($_) => 1 } split ' ', $named;
    return grep { $only{s{/.*}{/}r} } @new;
}

1;
