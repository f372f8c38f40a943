# Reads and writes the small files of the run folder, of /proc and of control groups.
package Files;
use strict;
use warnings;
use Exporter 'import';
our @EXPORT_OK = qw(append entries lines name_of put replace);

sub entries {
    my ($folder) = @_;
    opendir(my $handle, $folder) or return;
    return map { "$folder/$_" } grep { !/^\./ } readdir $handle;
}

sub lines {
    my ($file) = @_;
    open(my $handle, '<', $file) or return;
    my @lines = <$handle>;
    chomp @lines;
    return @lines;
}

sub name_of {
    my ($file) = @_;
    return substr($file, rindex($file, '/') + 1);
}

# Creates the file if need be. Returns whether the text was written.
sub append {
    my ($file, $text) = @_;
    open(my $handle, '>>', $file) or return 0;
    return defined syswrite($handle, $text);
}

# Returns whether the text was written.
sub put {
    my ($file, $text) = @_;
    open(my $handle, '>', $file) or return 0;
    return syswrite($handle, $text);
}

# Like put, but a reader never sees a part of the text.
sub replace {
    my ($file, $text) = @_;
    my $next = $file =~ s{([^/]+)$}{.$1.$$}r;
    return put($next, $text) && rename($next, $file);
}

1;
