#!/usr/bin/perl
# An OCF agent that writes every call to a journal, and exits as the test has told it to. All nodes share its
# folder. There, NODE.RESOURCE holds "started" or "promoted", and NODE.RESOURCE.ACTION the answer to a call.
use strict;

my ($ok, $not_running, $promoted) = (0, 7, 8);
my $action = $ARGV[0];
if ($action eq 'meta-data') {
    print <DATA>;
    exit $ok;
}
exit $ok if $action eq 'validate-all';

my $folder = '/run/shared/conversations';
my $node = content('/proc/sys/kernel/hostname');
my $resource = $ENV{OCF_RESOURCE_INSTANCE};
my $state = "$folder/$node.$resource";
$action = 'probe' if $action eq 'monitor' && !$ENV{OCF_RESKEY_CRM_meta_interval};

# A monitor keeps its answer until the recovery. Any other answer is given once.
my $answer = content("$state.$action");
unlink "$state.$action" if $action ne 'monitor';
unlink "$state.monitor" if $action eq 'stop' || $action eq 'demote';
my $exit = $answer ne '' ? $answer : act();

my @told = map { "$_=$ENV{$_}" } grep { /^OCF_(?:RESKEY_|CHECK_LEVEL)/ } keys %ENV;
open(my $journal, '>>', "$folder/journal") or die "no journal: $!";
syswrite($journal, join("\t", $node, $resource, $action, $exit, $answer ne '' ? 'told' : 'own', @told) . "\n");
sleep 60 if $exit eq 'hangs';
exit $exit;

sub act {
    if ($action eq 'probe' || $action eq 'monitor') {
        my $found = content($state);
        return $found eq 'promoted' ? $promoted : $found eq 'started' ? $ok : $not_running;
    }
    my %leaves = (start => 'started', migrate_from => 'started', demote => 'started', promote => 'promoted',
        stop => 'stopped', migrate_to => 'stopped');
    if ($leaves{$action}) {
        open(my $file, '>', "$state.new") or die "no state: $!";
        print $file $leaves{$action};
        close($file) && rename("$state.new", $state) or die "no state: $!";
    }
    if ($action eq 'stop' && $ENV{OCF_RESKEY_withdraws}) {
        system(qw(crm_master -l reboot -D)) == 0 or die 'the score stays';
        # Pacemaker learns of the change a moment after the command has returned.
        sleep 1;
    }
    return $ok;
}

sub content {
    open(my $file, '<', $_[0]) or return '';
    return <$file> =~ s/\n//r;
}

__DATA__
<?xml version="1.0"?>
<resource-agent name="Recorder" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">Records what the cluster tells it.</longdesc>
  <shortdesc lang="en">Recording agent</shortdesc>
  <parameters>
    <parameter name="fixed">
      <longdesc lang="en">A change needs a restart.</longdesc>
      <shortdesc lang="en">Any text</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="live" reloadable="1">
      <longdesc lang="en">A change needs a reload.</longdesc>
      <shortdesc lang="en">Any text</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="withdraws">
      <longdesc lang="en">If set, a stop deletes the promotion score.</longdesc>
      <shortdesc lang="en">Withdraw the score</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20s"/>
    <action name="stop" timeout="20s"/>
    <action name="monitor" timeout="20s" interval="1s"/>
    <action name="promote" timeout="20s"/>
    <action name="demote" timeout="20s"/>
    <action name="notify" timeout="20s"/>
    <action name="migrate_to" timeout="20s"/>
    <action name="migrate_from" timeout="20s"/>
    <action name="reload-agent" timeout="20s"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
