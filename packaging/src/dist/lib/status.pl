#!/usr/bin/perl
# Prints the status as the daemon words it, so that a poll starts no JVM.
# usage: status.pl page|simple|nagios true|false      the second says whether the screen shows Unicode
#
# It exits with 100 plus the exit code of crm status. In any unusual case it prints nothing and exits with 1.
# The shell then does the work, and explains what is wrong.
use strict;
use warnings;

my ($af_unix, $sock_stream) = (1, 1);
my ($limit_s, $longest_path, $longest_settings) = (2, 107, 65_536);
my ($form, $is_unicode) = @ARGV;

local $SIG{ALRM} = local $SIG{PIPE} = \&decline;
alarm $limit_s;
my $preferences = variable('XDG_CONFIG_HOME') || ($ENV{HOME} // (getpwuid $<)[7] // '') . '/.config';
decline() if length(variable('CIB_file') . variable('CIB_shadow')) || -e "$preferences/quorate/crm.conf";

my $columns = variable('COLUMNS') =~ /\A([0-9]{1,4})\z/ ? $1 : '';
my $has_colours = is_terminal() && variable('NO_COLOR') eq '' && ($ENV{TERM} // 'dumb') ne 'dumb' ? 'true' : 'false';
my $reply = get("/v1/status/text?form=$form&columns=$columns&colours=$has_colours&unicode=$is_unicode");
my ($exit, $out) = $reply =~ /\AHTTP\S+ 200 .*?\r\n\r\n\{"v":1,"exit":([0-3]),"out":"(.*)"\}\n\z/s or decline();
my %escaped = (n => "\n", u001b => "\e", q{"} => q{"}, q{\\} => q{\\});
$out =~ s{\\(u....|.)}{$escaped{ lc $1 } // decline()}ge;
alarm 0;
binmode STDOUT;
print $out;
close STDOUT;
exit 100 + $exit;

sub decline {
    exit 1;
}

sub variable {
    my ($name) = @_;
    return $ENV{$name} // '';
}

sub is_terminal {
    return (readlink('/proc/self/fd/1') // '') =~ m{\A/dev/(?:pts/|tty|console\z)};
}

# Only the shell reads quotes, comments after a value, and other encodings than ASCII.
sub run_folder {
    my $settings = variable('QUORATE_SETTINGS') || '/etc/quorate/quorated.conf';
    open(my $file, '<:raw', $settings) or return '/run/quorate';
    read($file, my $text, $longest_settings) or decline();
    decline() if !eof $file || $text =~ /[^\t\n -~]/;
    close $file;
    my ($folder) = reverse $text =~ /^\h*run\h*=\h*(.*?)\h*$/gm or return '/run/quorate';
    decline() if $folder !~ m{\A[\w./-]+\z};
    return $folder =~ m{\A/} ? $folder : $settings =~ s{[^/]*\z}{$folder}r;
}

sub get {
    my ($target) = @_;
    my $path = variable('QUORATE_SOCKET') || run_folder() . '/quorate.sock';
    decline() if length $path > $longest_path;
    socket(my $daemon, $af_unix, $sock_stream, 0) or decline();
    connect($daemon, pack('S a108', $af_unix, $path)) or decline();
    syswrite($daemon, "GET $target HTTP/1.0\r\n\r\n") or decline();
    my $answer = '';
    1 while sysread($daemon, $answer, 1 << 16, length $answer);
    return $answer;
}
