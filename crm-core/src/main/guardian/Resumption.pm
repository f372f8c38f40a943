# Resumes paused resources when the daemon asks. The daemon does not do it itself, because it could stand still
# between its look at the deadline and the thaw. It learns the outcome from the resource's folder and group.
package Resumption;
use strict;
use warnings;
use Addresses;
use Closings;
use Groups;
use Kernel;

# The requests must have been listed before the orders were read, because the daemon writes the orders first.
# $due_of gives a resource's deadline.
sub resume {
    my ($due_of, $lead, @requests) = @_;
    my @resumed;
    for my $request (@requests) {
        my $resource = $request->{resource};
        my $announcement = Closings::announce($request) or next;
        my $due = $due_of->($resource);
        my $told = Kernel::boot_ms() + $lead < $due && Closings::reopen($resource, $due);
        if ($told) {
            Addresses::restore(pack 'H*', $_) for map { /^address (\w+)/ } @$told;
            push @resumed, $resource if Groups::thaw($resource);
        }
        unlink $announcement;
    }
    main::note("resumed @resumed") if @resumed;
    return;
}

1;
