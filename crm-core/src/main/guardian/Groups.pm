# Freezes and kills the control groups of resources. No function here depends on the machine's other processes.
package Groups;
use strict;
use warnings;
use Files qw(entries lines name_of put);
use Kernel;

my $folder;

# The folder of the groups is "-" on a node without them.
sub begin {
    ($folder) = @_;
    return;
}

sub are_used {
    return $folder ne '-';
}

# The processes of a resource's group and of its subgroups.
sub members {
    my ($resource) = @_;
    return listed($resource, 'cgroup.procs');
}

sub threads {
    my ($resource) = @_;
    return listed($resource, 'cgroup.threads');
}

sub listed {
    my ($group, $file) = @_;
    return if !are_used();
    # A folder has two links, and one more for each folder in it.
    my @inner = ((stat "$folder/$group")[3] // 2) == 2 ? () : grep { -d } entries("$folder/$group");
    return (lines("$folder/$group/$file"), map { listed("$group/" . name_of($_), $file) } @inner);
}

# Returns false if the kernel cannot freeze it. From now on no member returns from the kernel to its program.
sub freeze {
    my ($resource) = @_;
    return 0 if !are_used();
    mkdir "$folder/$resource";
    return control($resource, 'cgroup.freeze', '1');
}

sub thaw {
    my ($resource) = @_;
    return control($resource, 'cgroup.freeze', '0');
}

sub is_told_to_freeze {
    my ($resource) = @_;
    return scalar grep { $_ eq '1' } lines("$folder/$resource/cgroup.freeze");
}

sub is_frozen {
    my ($resource) = @_;
    return scalar grep { $_ eq 'frozen 1' } lines("$folder/$resource/cgroup.events");
}

# Whether a thread sleeps in a system call that a freeze does not interrupt, and that may still have an effect.
sub waits_in_the_kernel {
    my ($resource) = @_;
    # The thread may have woken and frozen before its call was read, so its state is read again.
    return scalar grep { sleeps_deeply($_) && Kernel::may_reach_out($_) && sleeps_deeply($_) } threads($resource);
}

sub sleeps_deeply {
    my ($thread) = @_;
    return scalar grep { /.*\) D / } lines("/proc/$thread/stat");
}

# Sends SIGKILL to the members, and returns their pids. Before Linux 5.14 there is no cgroup.kill, and the freeze
# keeps them from forking faster than they are killed.
sub kill_members {
    my ($resource) = @_;
    my @members = members($resource) or return;
    return @members if control($resource, 'cgroup.kill', '1');
    control($resource, 'cgroup.freeze', '1');
    @members = members($resource);
    kill 'KILL', grep { $_ > 1 } @members;
    return @members;
}

sub take_in {
    my ($resource, $pid) = @_;
    return control($resource, 'cgroup.procs', $pid);
}

sub control {
    my ($resource, $file, $value) = @_;
    return are_used() && -e "$folder/$resource/$file" && put("$folder/$resource/$file", $value);
}

1;
