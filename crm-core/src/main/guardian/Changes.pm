# Sleeps until a file in one of some folders changes. Without inotify(7) it sleeps a short time instead.
package Changes;
use strict;
use warnings;
use Config;
# The longest sleep with inotify, and without it, in seconds.
use constant REST => 1;
use constant POLL => 0.05;
# From linux/inotify.h: IN_NONBLOCK and IN_CLOEXEC; IN_MODIFY, IN_MOVED_TO, IN_CREATE and IN_DELETE.
use constant FLAGS => 0x800 | 0x80000;
use constant EVENTS => 0x2 | 0x80 | 0x100 | 0x200;
use constant MOST_BYTES => 16_384;

my $events;
my $watched = '';

# Call this before the files are first read, so that no change is missed.
sub begin {
    my @folders = @_;
    my ($init, $add_watch) = calls() or return;
    my $descriptor = syscall($init, FLAGS);
    return if $descriptor < 0 || grep { syscall($add_watch, $descriptor, "$_", EVENTS) < 0 } @folders;
    open($events, '<&=', $descriptor) or return;
    vec($watched, $descriptor, 1) = 1;
    return;
}

# The system call numbers of inotify_init1(2) and inotify_add_watch(2), where they are known.
sub calls {
    return (294, 254) if $Config{archname} =~ /^x86_64/;
    return (26, 27) if $Config{archname} =~ /^(?:aarch64|riscv64|loongarch)/;
    return;
}

# Returns after that many seconds at the latest, and at once if a file has changed since the last return.
# The result says whether it saw a change.
sub await {
    my ($seconds) = @_;
    my $longest = $watched ? REST : POLL;
    my $ready = $watched;
    return select($ready, undef, undef, $seconds < $longest ? $seconds : $longest) > 0
        && sysread($events, my $ignored, MOST_BYTES);
}

1;
