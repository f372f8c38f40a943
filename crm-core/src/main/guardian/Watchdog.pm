# Feeds this machine's watchdog, which otherwise resets the machine. It is armed only at the daemon's request.
#
# The run folder contains:
#   watchdog       "SECONDS DEVICE": the timeout to request and the device; missing if there is no watchdog
#   watchdog-says  "ready NOTICE", "armed NUMBER NOTICE" or "failed NUMBER WHY". NUMBER comes from the daemon.
#                  The daemon must extend the deadline at least NOTICE ms before the reset.
#                  After "unfit DEVICE WHY" the daemon may name another device.
#   watchdog-on    exists while the watchdog runs, so that the next guardian keeps feeding it
package Watchdog;
use strict;
use warnings;
use Config;
use Fcntl qw(O_APPEND O_WRONLY);
use Files qw(lines replace);
# The time from the expiry of the timeout until the machine has stopped, in ms.
use constant RESET => 500;
# This many consecutive failures to open the device are not reported.
use constant TRIES => 20;
# How many seconds beyond the wanted timeout are tried.
use constant MOST_LONGER => 15;
# The timeout of a device that cannot be turned off, while nothing relies on it, in seconds. A shutdown ends this
# process, and must have time to turn the machine off. systemd allows a reboot as much.
use constant IDLE_TIMEOUT => 600;
# Intel's TCO timer resets at its second expiry, and takes no timeout below 3 s. ACPI's WDAT often describes that timer.
use constant { TCO => qr/^(?:iTCO|wdat)_wdt/, TCO_SHORTEST => 3 };
# From linux/watchdog.h. Some processors encode the ioctl direction differently.
use constant READS => $Config{archname} =~ /^(?:powerpc|ppc|mips)/ ? 0x40000000 : 0x80000000;
use constant { GET_SUPPORT => READS | 0x285700, SET_TIMEOUT => 0xC0045706, GET_TIMEOUT => READS | 0x45707 };
use constant { SETS_TIMEOUT => 0x80, MAGIC_CLOSE => 0x100, ALARM_ONLY => 0x400 };

my ($run, $class, $device, $seconds, $identity);
my ($handle, $notice, $stays_on, $is_relaxed);
my $unfit = '';
my $failures = 0;
my $said = '';

# Returns whether there is a watchdog. The second folder is where the kernel describes the devices.
sub begin {
    ($run, $class) = (@_, '/sys/class/watchdog');
    ($seconds, $device) = split ' ', (lines("$run/watchdog"))[0] // '', 2;
    return if !defined $device;
    $identity = fact('identity');
    return 1;
}

sub is_on {
    return defined $handle;
}

# Whether there is nothing to look after: the device is off and nothing relies on it, or there is none left to try.
sub is_idle {
    my ($reset_by) = @_;
    return !defined $device || (!$handle && $reset_by == 0 && $notice);
}

# For a child process, which must not keep the device open.
sub let_go {
    undef $handle;
}

# Call this every few ms. The machine must be reset by $reset_by, unless that deadline is extended. 0 means
# that nothing relies on the watchdog. Times are in ms since boot.
sub look {
    my ($reset_by, $number, $now) = @_;
    return if is_idle($reset_by);
    if ($device eq $unfit) {
        begin($run, $class);
        return;
    }
    my $may_feed = sub { $reset_by == 0 || $now + ($notice // notice(expected_timeout())) <= $reset_by };
    if (!$handle) {
        return report("failed $number it needs more time than there is") if !$may_feed->();
        if (!$reset_by && trial_would_last()) {
            $notice = notice(expected_timeout());
            return report("ready $notice");
        }
        # The device is busy until the previous guardian has exited, or sbd.
        sysopen($handle, $device, O_WRONLY | O_APPEND) or do {
            undef $handle;
            return ++$failures > TRIES && report("failed $number $device: $!");
        };
        $failures = 0;
        my $flaw = flaw();
        return reject($flaw) if $flaw;
        turn_on();
    }
    hurry() if $reset_by && $is_relaxed && $may_feed->();
    return report('starving') if !$may_feed->();
    syswrite($handle, '.');
    if (!$reset_by) {
        $stays_on ? relax() : turn_off();
    }
    return report($reset_by ? "armed $number $notice" : "ready $notice");
}

# What the kernel says of the device without its being opened; empty if it says nothing.
sub fact {
    my ($name) = @_;
    my $target = readlink($device) // $device;
    my ($index) = $target =~ m{^(?:/dev/|[.]{2}/)?watchdog(\d*)$} or return '';
    return (lines("$class/watchdog" . ($index || 0) . "/$name"))[0] // '';
}

# With nowayout, the first opening starts the device for good.
sub trial_would_last {
    return fact('nowayout') && fact('state') eq 'inactive' && !-e "$run/watchdog-on";
}

# The timeout that the driver will probably take. The deadline is kept with the real one.
sub expected_timeout {
    my $options = fact('options');
    return fact('timeout') if $options && !(hex($options) & SETS_TIMEOUT) && fact('timeout');
    my $shortest = fact('min_timeout') || ($identity =~ TCO ? TCO_SHORTEST : 1);
    return $seconds > $shortest ? $seconds : $shortest;
}

# Why the open device would not reset the machine; empty if it would. Only newer kernels say that in sysfs.
sub flaw {
    my $info = pack('L L Z32', 0, 0, '');
    ioctl($handle, GET_SUPPORT, $info) or return -c $handle ? 'is no watchdog' : '';
    (my $options, undef, $identity) = unpack('L L Z32', $info);
    return 'only raises an alarm' if $options & ALARM_ONLY;
    return $options & MAGIC_CLOSE || fact('nowayout') ? '' : 'stops when the process that feeds it dies';
}

sub reject {
    my ($flaw) = @_;
    turn_off();
    undef $notice;
    $unfit = $device;
    return report("unfit $device $flaw");
}

sub turn_on {
    open(my $on, '>', "$run/watchdog-on");
    my $is_driver = hurry();
    # If the kernel does not say whether the watchdog can be turned off, assume that it cannot.
    $stays_on = fact('nowayout') eq '' ? $is_driver : fact('nowayout');
    return;
}

# Sets the wanted timeout, and returns whether the driver has reported its own.
sub hurry {
    # Hardware has a shortest timeout, such as Intel's 3 s. It would keep its 30 s after a refusal.
    set_first($seconds .. $seconds + MOST_LONGER);
    my $value = pack('i', 0);
    my $told = ioctl($handle, GET_TIMEOUT, $value);
    $notice = notice($told ? unpack('i', $value) : $seconds);
    $is_relaxed = 0;
    return $told;
}

sub relax {
    set_first(grep { $_ > $seconds } map { IDLE_TIMEOUT >> $_ } 0 .. 6) if !$is_relaxed;
    $is_relaxed = 1;
    return;
}

# Sets the first of these timeouts that the driver takes.
sub set_first {
    my @timeouts = @_;
    for my $asked (@timeouts) {
        my $value = pack('i', $asked);
        last if ioctl($handle, SET_TIMEOUT, $value);
    }
    return;
}

# Twice the time from a feeding to the reset, because this process may stall for as long between reading the clock
# and feeding.
sub notice {
    my ($timeout) = @_;
    my $expiries = $identity =~ TCO ? 2 : 1;
    return 2 * $expiries * 1000 * $timeout + RESET;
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
