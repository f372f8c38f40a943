# A database client that inserts the rows 1, 2, 3, ... in order, one per transaction. It retries each row
# until the server acknowledges it. It exits when stdin closes.
# Each attempt prints its end time (CLOCK_MONOTONIC, in microseconds), then "ok" and the server's host name,
# or "fail" and the reason. The number of "ok" lines therefore equals the last row that must never be lost.
# usage: writer.pl LIMIT-MS CLIENT [ARGUMENT]...      the client program, as it connects to the server
# For another server than MySQL, $STATEMENT writes the row ROW and prints "written by NAME".
use strict;
use warnings;
use IPC::Open2;
use Time::HiRes;

my ($limit, @client) = @ARGV;
my ($pid, $to, $from);
my $row = 1;
# Rewrite a row left by an earlier attempt, because a server can show rows that are not on its disk yet.
my $statement = $ENV{STATEMENT} // 'insert into written values (ROW, now(6)) on duplicate key update at = now(6);'
    . " select concat('written by ', \@\@hostname);";
$| = 1;
$SIG{PIPE} = 'IGNORE';

sub report {
    my ($word, $text) = @_;
    $text =~ s/[\r\n].*//s;
    printf "%d %s %s\n", Time::HiRes::clock_gettime(1) * 1e6, $word, $text;
}

sub hang_up {
    kill 'KILL', $pid;
    waitpid $pid, 0;
    undef $pid;
}

# Returns whether the client confirmed the row within the limit, and the server's name or the error. The
# client echoes the statement before an error. It exits if it cannot connect or loses the server.
sub answer {
    my $said = '';
    my $end = Time::HiRes::clock_gettime(1) + $limit / 1000;
    while (1) {
        return (1, $1) if $said =~ /^written by (.*)\n/m;
        return (0, $1) if $said =~ /^(ERROR.*)\n/m;
        my $ready = '';
        vec($ready, fileno $_, 1) = 1 for $from, \*STDIN;
        my $left = $end - Time::HiRes::clock_gettime(1);
        return (0, 'no answer in time') if $left <= 0 || !select($ready, undef, undef, $left);
        if (vec($ready, 0, 1) && !sysread STDIN, my $ignored, 64) { hang_up(); exit 0 }
        next if !vec($ready, fileno $from, 1);
        return (0, $said eq '' ? 'no connection' : $said) if !sysread $from, $said, 4096, length $said;
    }
}

while (1) {
    $pid ||= open2($from, $to, 'sh', '-c', 'exec "$@" 2>&1', 'sh', @client);
    syswrite $to, "$statement\n" =~ s/ROW/$row/r;
    my ($good, $text) = answer();
    report($good ? 'ok' : 'fail', $text);
    if ($good) { $row++ }
    else { hang_up() }
    select undef, undef, undef, 0.01;
}
