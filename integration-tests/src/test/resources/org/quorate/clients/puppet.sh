# Applies a manifest with the module corosync, and Quorate's shell as crm.
# usage: puppet.sh HOME MANIFEST
# shellcheck shell=sh
set -e
mkdir -p /run/modules /etc/facter
ln -sfn /usr/share/puppet/modules.available/voxpupuli-corosync /run/modules/corosync
ln -sfn /usr/share/puppet/modules.available/puppetlabs-stdlib /run/modules/stdlib
# These facts would ask a cloud's metadata address.
echo 'facts : { blocklist : [ "EC2", "az_metadata", "gce", "cloud" ] }' >/etc/facter/facter.conf
PATH=$1/bin:$PATH CIB_shadow_dir=/run/shadows puppet apply --color=false --vardir /run/puppet --modulepath /run/modules "$2"
