# Closes resources before they are paused or killed, so that the daemon cannot bring them up meanwhile.
#
# The run folder contains:
#   closed/RESOURCE/  exists while the resource is closed. It has one mark for each time that it was taken down,
#                     named STATE.DUE.PID.NAME. STATE is "pausing" or "killing", and at the end "paused" or
#                     "killed". DUE is the deadline, or 0 if the daemon asked. PID is the guardian's. The lines of
#                     a mark are "processes NUMBER" for those killed, and "address HEX" for each one removed.
#                     Only the daemon removes marks, and the folder can go only with the last one.
#   asked/HOW.NAME.RESOURCE  the daemon asks to "pause" or "kill" the resource now. The file becomes the mark.
#   opening/RESOURCE  exists while the daemon's own process thaws the resource or adds its address
#   spared            "PID START-TICKS" of the last daemon that obeys these files
package Closings;
use strict;
use warnings;
use Files qw(append entries lines name_of);
# The limit of attempts to make a mark while the daemon removes the folder.
use constant TRIES => 3;

my %BEGUN = (pause => 'pausing', kill => 'killing');
my $run;
my $count = 0;

sub begin {
    ($run) = @_;
    mkdir "$run/$_" for qw(asked closed paused);
    return;
}

# Closes a resource whose deadline has come. The result is an order for Enforcement, without a mark if none can
# be written.
sub at_deadline {
    my ($resource, $how, $due) = @_;
    my $order = order($resource, $how, int($due) . ".$$.$$-" . ++$count);
    for (1 .. TRIES) {
        $order->{was_open} = mkdir "$run/closed/$resource";
        return $order if append(file_of($order), '');
    }
    delete $order->{state};
    return $order;
}

# Takes the daemon's requests, as orders. If two guardians look at once, only one gets each.
sub take_requests {
    my @orders;
    for my $request (entries("$run/asked")) {
        my ($how, $name, $resource) = name_of($request) =~ /^(pause|kill)\.([^.]+)\.(.+)$/s or next;
        my $order = order($resource, $how, "0.$$.$name");
        $order->{was_open} = mkdir "$run/closed/$resource";
        push @orders, $order if rename($request, file_of($order));
    }
    return @orders;
}

sub order {
    my ($resource, $how, $name) = @_;
    return { resource => $resource, how => $how, state => $BEGUN{$how}, name => $name };
}

sub file_of {
    my ($order) = @_;
    return "$run/closed/$order->{resource}/$order->{state}.$order->{name}";
}

sub tell_daemon {
    my ($order, $line) = @_;
    append(file_of($order), "$line\n") if $order->{state};
    return;
}

sub move_on {
    my ($order, $state) = @_;
    return if !$order->{state} || $order->{state} eq $state;
    my $before = file_of($order);
    $order->{state} = $state;
    rename($before, file_of($order));
    return;
}

sub states_of {
    my ($resource) = @_;
    return map { name_of($_) =~ /^(\w+)/ } entries("$run/closed/$resource");
}

sub is_opening {
    my ($resource) = @_;
    return -e "$run/opening/$resource";
}

sub is_obeyed_by {
    my ($pid, $start) = @_;
    return scalar grep { $_ eq "$pid $start" } lines("$run/spared");
}

1;
