# Feeds this machine's watchdog, which otherwise resets the machine. It is armed only at the daemon's request.
#
# The run folder contains:
#   watchdog       "SECONDS DEVICE": the timeout to request and the device; missing if there is no watchdog
#   watchdog-says  "ready NOTICE", "armed NUMBER NOTICE" or "failed NUMBER WHY". NUMBER comes from the daemon.
#                  The daemon must extend the deadline at least NOTICE ms before the reset.
#   watchdog-on    exists while the watchdog runs, so that the next guardian keeps feeding it
package Watchdog;
use strict;
use warnings;
use Config;
use Fcntl qw(O_APPEND O_WRONLY);
use Files qw(replace);
# The time from the expiry of the timeout until the machine has stopped, in ms.
use constant RESET => 500;
# This many consecutive failures to open the device are not reported.
use constant TRIES => 20;
# How many seconds beyond the wanted timeout are tried.
use constant MOST_LONGER => 15;
# From linux/watchdog.h. Some processors encode the ioctl direction differently.
use constant SET_TIMEOUT => 0xC0045706;
use constant GET_TIMEOUT => $Config{archname} =~ /^(?:powerpc|ppc|mips)/ ? 0x40045707 : 0x80045707;

my ($run, $device, $seconds);
my ($handle, $notice, $stays_on);
my $failures = 0;
my $said = '';

# Returns whether there is a watchdog.
sub begin {
    ($run) = @_;
    open(my $file, '<', "$run/watchdog") or return;
    ($seconds, $device) = split ' ', <$file> // '', 2;
    chomp $device;
    return defined $device;
}

sub is_on {
    return defined $handle;
}

# Whether the device is tried out and off, and nothing relies on it.
sub is_idle {
    my ($reset_by) = @_;
    return !$handle && $reset_by == 0 && $notice;
}

# For a child process, which must not keep the device open.
sub let_go {
    undef $handle;
}

# Call this every few ms. The machine must be reset by $reset_by, unless that deadline is extended. 0 means
# that nothing relies on the watchdog. Times are in ms since boot.
sub look {
    my ($reset_by, $number, $now) = @_;
    my $may_feed = $reset_by == 0 || $now + ($notice // notice($seconds)) <= $reset_by;
    return if is_idle($reset_by);
    if (!$handle) {
        return report("failed $number it needs more time than there is") if !$may_feed;
        # The device is busy until the previous guardian has exited.
        turn_on() or return ++$failures > TRIES && report("failed $number $device: $!");
        $failures = 0;
    }
    if ($may_feed) {
        syswrite($handle, '.');
        report($reset_by ? "armed $number $notice" : "ready $notice");
        turn_off() if !$reset_by && !$stays_on;
    }
    else {
        report('starving');
    }
}

sub turn_on {
    if (!sysopen($handle, $device, O_WRONLY | O_APPEND)) {
        undef $handle;
        return 0;
    }
    # Hardware has a shortest timeout, such as Intel's 3 s. It would keep its 30 s after a refusal.
    my $value;
    for my $asked ($seconds .. $seconds + MOST_LONGER) {
        $value = pack('i', $asked);
        last if ioctl($handle, SET_TIMEOUT, $value);
    }
    # If the driver reports no timeout, assume the configured one.
    my $told = ioctl($handle, GET_TIMEOUT, $value);
    $notice = notice($told ? unpack('i', $value) : $seconds);
    open(my $on, '>', "$run/watchdog-on");
    # If the kernel does not say whether the watchdog can be turned off, assume that it cannot.
    my $name = $device eq '/dev/watchdog' ? 'watchdog0' : substr($device, rindex($device, '/') + 1);
    $stays_on = $told;
    if (open(my $file, '<', "/sys/class/watchdog/$name/nowayout")) {
        $stays_on = readline($file) == 1;
    }
    return 1;
}

# Twice the timeout, because this process may stall for one timeout between reading the clock and feeding.
sub notice {
    my ($timeout) = @_;
    return 2 * 1000 * $timeout + RESET;
}

# Without the magic character the driver keeps running, as it always does with nowayout.
sub turn_off {
    syswrite($handle, 'V');
    close $handle;
    undef $handle;
    unlink "$run/watchdog-on";
}

sub report {
    my ($what) = @_;
    return if $what eq $said;
    $said = $what;
    main::note("watchdog: $what");
    replace("$run/watchdog-says", "$what\n");
}

1;
