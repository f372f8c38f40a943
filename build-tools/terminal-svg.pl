#!/usr/bin/perl
# Turns a recording by script(1) into an animated SVG on stdout. It understands only the control sequences
# that crm demo writes, and fails on any other. A viewer without animation shows the last screen.
use strict;
use warnings;
use constant { ROWS => 22, COLUMNS => 80, CELL_PX => 8.4, LINE_PX => 17, MARGIN_PX => 14 };
# Output within one frame is merged. The last screen is held before the animation repeats.
use constant { FRAME_S => 0.04, HOLD_S => 6 };

@ARGV == 3 or die "usage: terminal-svg.pl COMMAND OUTPUT-LOG TIMING-LOG\n";
my ($command, $output_log, $timing_log) = @ARGV;

# The terminal: each line is a list of [character, SGR code]. $top is the first visible line.
my @lines;
my ($top, $row, $column, $style, $widest, $unread) = (0, 0, 0, 0, COLUMNS, '');

print_svg(read_frames());

# Returns one [seconds, lines as SVG] for each frame.
sub read_frames {
    open(my $output, '<:raw', $output_log) or die "$output_log: $!\n";
    open(my $timing, '<', $timing_log) or die "$timing_log: $!\n";
    readline $output;    # script's header
    feed("\$ $command\r\n");
    my $now = 0;
    my @frames = ([0, screen()]);
    while (my $entry = <$timing>) {
        my ($delay, $count) = $entry =~ /^([\d.]+) (\d+)$/ or die "$timing_log:$.: expected SECONDS BYTES\n";
        read($output, my $bytes, $count) == $count or die "$output_log is shorter than $timing_log says\n";
        $now += $delay;
        feed($bytes);
        push @frames, [$now] if $now - $frames[-1][0] >= FRAME_S;
        $frames[-1][1] = screen();
    }
    die 'unknown terminal output, in hex: ' . unpack('H20', $unread) . "\n" if length $unread;
    return @frames;
}

# An incomplete sequence or UTF-8 character stays in $unread until the next call.
sub feed {
    $unread .= shift;
    for ($unread) {
        while (length) {
            if    (s/^\r//)           { $column = 0 }
            elsif (s/^\n//)           { $top++ if ++$row >= $top + ROWS }
            elsif (s/^\e\[(\d+)A//)   { $row = $row - $1 < $top ? $top : $row - $1 }
            elsif (s/^\e\[([012])m//) { $style = $1 }
            elsif (s/^\e\[\?25[hl]//) { }    # the cursor is not drawn
            elsif (s/^\e\[([JK])//) {
                $#{ $lines[$row] } = $column - 1;
                $#lines = $row if $1 eq 'J';
            }
            elsif (s/^([ -~]|[\xc2-\xdf].|[\xe0-\xef]..)//) {
                $lines[$row][ $column++ ] = [$1, $style];
                $widest = $column if $column > $widest;
            }
            else { last }
        }
    }
}

sub screen {
    return [map { line_svg($lines[$_] // []) } $top .. $top + ROWS - 1];
}

sub line_svg {
    my ($cells) = @_;
    my ($svg, $open) = ('', 0);
    for my $cell (@$cells, ['', 0]) {
        my ($character, $code) = @{ $cell // [' ', 0] };
        $svg .= ($open ? '</tspan>' : '') . ($code ? qq{<tspan class="s$code">} : '') if $code != $open;
        $svg .= escaped($character);
        $open = $code;
    }
    return $svg;
}

sub escaped {
    return shift =~ s/([<>&])/'&#' . ord($1) . ';'/ger;
}

# The frames form a vertical strip that jumps from one to the next. Each distinct line is defined once.
sub print_svg {
    my @frames = @_;
    my ($width, $height) = (int($widest * CELL_PX) + 2 * MARGIN_PX, ROWS * LINE_PX + 2 * MARGIN_PX);
    my $seconds = sprintf '%.2f', $frames[-1][0] + HOLD_S;
    my ($definitions, $strip, $steps, $count, %ids) = ('', '', '', 0);
    for my $index (0 .. $#frames) {
        my ($time, $screen) = @{ $frames[$index] };
        my $offset = ($#frames - $index) * $height;
        $steps .= sprintf "%.3f%%{transform:translateY(%dpx)}\n", 100 * $time / $seconds, $offset;
        $strip .= sprintf '<g transform="translate(%d %d)">', MARGIN_PX, MARGIN_PX - $offset;
        for my $at (grep { length $screen->[$_] } 0 .. ROWS - 1) {
            my $line = $screen->[$at];
            if (!$ids{$line}) {
                $ids{$line} = ++$count;
                $definitions .= qq{<text id="l$count" xml:space="preserve">$line</text>\n};
            }
            $strip .= sprintf '<use href="#l%d" y="%d"/>', $ids{$line}, ($at + 0.75) * LINE_PX;
        }
        $strip .= "</g>\n";
    }
    my $title = escaped($command);
    print <<"END";
<svg xmlns="http://www.w3.org/2000/svg" width="$width" height="$height" viewBox="0 0 $width $height">
<title>$title</title>
<style>
text{font-family:"DejaVu Sans Mono",Menlo,Consolas,monospace;font-size:14px;fill:#d1d7e0;white-space:pre}
.s1{font-weight:bold;fill:#fff}
.s2{fill:#9198a1}
#strip{animation:play ${seconds}s step-end infinite}
\@media (prefers-reduced-motion:reduce){#strip{animation:none}}
\@keyframes play{
$steps}
</style>
<defs>
$definitions</defs>
<rect width="$width" height="$height" rx="6" fill="#151b23"/>
<svg width="$width" height="$height"><g id="strip">
$strip</g></svg>
</svg>
END
}
