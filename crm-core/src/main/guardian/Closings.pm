# Closes resources before they are paused or killed, so that the daemon cannot bring them up meanwhile.
#
# The run folder contains:
#   closed/RESOURCE/  exists while the resource is closed. It has one mark for each time that it was taken down,
#                     named STATE.DUE.PID.NAME. STATE is "pausing" or "killing", and at the end "paused" or
#                     "killed". DUE is the deadline, or 0 if the daemon asked. PID is the guardian's. The lines of
#                     a mark are "processes NUMBER" for those killed, and "address HEX" for each one removed.
#                     A mark is removed only when the resource has a later deadline, and the folder can go only
#                     with the last one.
#   asked/HOW.NAME.RESOURCE  the daemon asks to "pause", "kill" or "resume" the resource now. The file becomes the
#                     mark, or for a resume the announcement.
#   asked/wake        the daemon asks whether a guardian is at work; one that is removes the file
#   opening/RESOURCE@PID@START-TICKS  announces that this process is about to thaw the resource
package Closings;
use strict;
use warnings;
use Files qw(append entries lines name_of);
use Processes;
# The limit of attempts to make a mark while the daemon removes the folder.
use constant TRIES => 3;

my %BEGUN = (pause => 'pausing', kill => 'killing');
my ($run, $own_start);
my $count = 0;

sub begin {
    ($run) = @_;
    $own_start = Processes::stat_of($$)->{start};
    mkdir "$run/$_" for qw(asked closed opening paused);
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

sub requests {
    my @requests;
    for my $file (entries("$run/asked")) {
        unlink $file if name_of($file) eq 'wake';
        my ($how, $name, $resource) = name_of($file) =~ /^(pause|kill|resume)\.([^.]+)\.(.+)$/ or next;
        push @requests, { file => $file, how => $how, name => $name, resource => $resource };
    }
    return @requests;
}

# Takes requests to pause or kill, as orders. If two guardians look at once, only one gets each.
sub take {
    my @requests = @_;
    my @orders;
    for my $request (@requests) {
        my $order = order($request->{resource}, $request->{how}, "0.$$.$request->{name}");
        $order->{was_open} = mkdir "$run/closed/$request->{resource}";
        push @orders, $order if rename($request->{file}, file_of($order));
    }
    return @orders;
}

# Takes a request to resume. Returns its announcement, which the caller removes.
sub announce {
    my ($request) = @_;
    my $announcement = "$run/opening/$request->{resource}\@$$\@$own_start";
    return rename($request->{file}, $announcement) ? $announcement : ();
}

# Opens a paused resource, and returns the lines of its marks. Nothing if it stays closed.
sub reopen {
    my ($resource, $deadline) = @_;
    my $folder = "$run/closed/$resource";
    my @marks = entries($folder);
    return if !-e "$run/paused/$resource" || grep { name_of($_) !~ /^paused\.(\d+)/ || $1 >= $deadline } @marks;
    my @told = map { lines($_) } @marks;
    unlink @marks;
    return rmdir($folder) || !-e $folder ? \@told : ();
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

# The living processes that are about to open one of these resources, each as [RESOURCE, PID, START-TICKS].
sub openers {
    my @resources = @_;
    my %meant = map { $_ => 1 } @resources;
    return grep { @$_ == 3 && $meant{ $_->[0] } && Processes::runs(@$_[ 1, 2 ]) }
        map { [ split /@/, name_of($_) ] } entries("$run/opening");
}

1;
