# Knows how long it takes to bring this node's resources down, and tells the daemon. Times are in ms.
#
# The run folder contains:
#   guardian-says  lines "NAME VALUE". priority: real-time, nice or none. locked: 1 if it is locked in memory.
#                  takes: the time that it expects to need. may-take: the most by which it can begin earlier.
#                  late: the latest that a resource was down in the last hour, counted from its deadline; missing
#                  if none was.
package Budget;
use strict;
use warnings;
use Files qw(replace);
use Groups;
use Kernel;
use Processes;
# What is expected until more has been measured: a fixed part, and a part for each resource and each process that
# must be searched. A small virtual machine needs half of these times, and up to 0.6 for a resource when it is busy.
use constant { FIXED => 4, PER_RESOURCE => 0.7, PER_PROCESS => 0.2 };
# Without any priority, those parts take this many times as long beside two busy programs for each core.
use constant WITHOUT_PRIORITY => 8;
# How long an enforcement that took longer is remembered.
use constant MEMORY => 3_600_000;
# The estimate is rounded up to a multiple of this, so that it is rarely written.
use constant STEP => 2;

my $run;
my %says;
my $said = '';
my $late_at = 0;
# By how much each part has exceeded what was expected, and when.
my %excess = map { $_ => [ 0, 0 ] } qw(fixed search);

sub begin {
    ($run, %says) = @_;
    return;
}

# How much earlier than a deadline the work must begin, for that many resources, and at most by $may_take.
sub lead {
    my ($resources, $may_take) = @_;
    my $takes = $resources ? expected($resources) + excess('fixed') : 0;
    $takes += expected_search() + excess('search')
        if $resources && (!Groups::are_used() || Processes::is_any_known_outside());
    $takes = STEP * int(($takes + STEP - 0.001) / STEP);
    delete $says{late} if Kernel::boot_ms() - $late_at > MEMORY;
    tell_daemon(takes => $takes, 'may-take' => int $may_take);
    return $takes < $may_take ? $takes : $may_take;
}

sub expected {
    my ($resources) = @_;
    return FIXED + PER_RESOURCE * $resources * slowness();
}

sub expected_search {
    return PER_PROCESS * Processes::count() * slowness();
}

# The present load does not count, because the machine may get busy just before a deadline.
sub slowness {
    return ($says{priority} // '') eq 'none' ? WITHOUT_PRIORITY : 1;
}

sub excess {
    my ($part) = @_;
    my ($by, $at) = @{ $excess{$part} };
    return Kernel::boot_ms() - $at < MEMORY ? $by : 0;
}

sub enforced {
    my ($resources, $took) = @_;
    return learn('fixed', $took - expected($resources));
}

sub searched {
    my ($took) = @_;
    return learn('search', $took - expected_search());
}

sub learn {
    my ($part, $by) = @_;
    $excess{$part} = [ $by, Kernel::boot_ms() ] if $by > excess($part);
    return;
}

# Call this when the resources of these orders are down. One that was up before has its deadline in "due".
sub down {
    my @orders = @_;
    my ($due) = sort { $a <=> $b } grep { defined } map { $_->{due} } @orders;
    return if !defined $due;
    my $late = sprintf '%.0f', Kernel::boot_ms() - $due;
    return if defined $says{late} && $late <= $says{late};
    $late_at = Kernel::boot_ms();
    tell_daemon(late => $late);
    return;
}

sub tell_daemon {
    my %changed = @_;
    return if !defined $run;
    %says = (%says, %changed);
    my $text = join '', map { "$_ $says{$_}\n" } sort keys %says;
    replace("$run/guardian-says", $said = $text) if $text ne $said;
    return;
}

1;
