# Polls a node as Nagios and Prometheus do: FILE NODE CRM
# It appends "NODE VIEW ASKED ANSWERED CODE TEXT" for each answer, with the times of canary.pl. It polls only
# while the file FILE.wanted exists, and rests five times as long as an answer took, from 1 to 4 s.
use strict;
use warnings;
use List::Util qw(max min);
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC sleep);

my ($file, $node, $crm) = @ARGV;
open(my $out, '>>', $file) or die "cannot append to $file: $!";
my $view = (fork // die "cannot fork: $!") ? 'nagios' : 'metrics';
while (1) {
    sleep 0.2 while !-e "$file.wanted";
    my $asked = now();
    my $verdict = $view eq 'nagios' ? nagios() : metrics();
    syswrite($out, "$node $view $asked " . now() . " $verdict\n") if $verdict;
    sleep min(4, max(1, 5 * (now() - $asked) / 1e6));
}

sub nagios {
    my $text = output('env', 'LC_ALL=C.UTF-8', 'QUORATE_SETTINGS=/run/disk/quorate/quorated.conf', $crm, 'status', 'nagios');
    my $exit = $? >> 8;
    my ($line, $word) = $text =~ /^(QUORATE (\w+)[^|\n]*)/ or return '';
    # If the time ran out between the answer and the exit, the code is that of timeout.
    my %code = (OK => 0, WARNING => 1);
    return ($exit == 124 ? $code{$word} // 2 : $exit) . " $line";
}

sub metrics {
    my $text = output('curl', '--silent', '--noproxy', '*', 'http://127.0.0.1:7485/metrics');
    return $text =~ /^quorate_health (\d)/m ? "$1 quorate_health $1" : '';
}

sub output {
    my @command = @_;
    open(my $pipe, '-|', 'timeout', '10', @command) or die "cannot run $command[0]: $!";
    my $text = join '', <$pipe>;
    close $pipe;
    return $text;
}

sub now { return sprintf('%.0f', clock_gettime(CLOCK_MONOTONIC) * 1e6) }
