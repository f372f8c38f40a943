# Leaves the trace of a server that takes writes, in the format of canary.pl: FILE NODE QUESTION YES CLIENT...
# The client answers each question with a line that has the word "answer", and matches YES while the server does.
# A line has a time that lies between two such answers, so it never claims too much.
use strict;
use warnings;
use IPC::Open2;
use Time::HiRes qw(clock_gettime sleep CLOCK_MONOTONIC);

my ($file, $node, $question, $yes, @client) = @ARGV;
open(my $out, '>>', $file) or die "cannot append to $file: $!\n";
local $SIG{PIPE} = 'IGNORE';
while (1) {
    my $pid = open2(my $from, my $to, @client);
    my $born;
    while (1) {
        my $now = sprintf('%.0f', clock_gettime(CLOCK_MONOTONIC) * 1e6);
        syswrite($to, "$question\n");
        my $answer = readline($from) // '';
        last if $answer !~ /answer/;
        if ($answer !~ /$yes/) { undef $born }
        elsif ($born) { syswrite($out, "$node server $born $now\n") }
        else { $born = $now }
        sleep($born ? 0.02 : 0.1);
    }
    kill 'KILL', $pid;
    waitpid $pid, 0;
    sleep 0.5;
}
