# Hides Pacemaker's and Corosync's programs from one node, and links Quorate's in their place.
# usage: without-pacemaker.sh HOME
# shellcheck shell=sh
set -e
for folder in /usr/sbin /usr/local/sbin /usr/lib/pacemaker /etc /var/lib; do
    layer=/run/layers$folder
    mkdir -p "$layer/upper" "$layer/work"
    mount -t overlay overlay -o "lowerdir=$folder,upperdir=$layer/upper,workdir=$layer/work" "$folder"
done
# crmsh pings a node by its name before it changes it.
echo '127.0.0.1 n2' >>/etc/hosts
if "$1/bin/link-pacemaker-commands"; then
    echo "Pacemaker was overwritten" >&2
    exit 1
fi
cd /usr/sbin
rm -rf attrd_updater cibadmin cibsecret crm_* crmadmin pacemakerd stonith_admin corosync* /usr/lib/pacemaker/pacemaker-* /etc/corosync
"$1/bin/link-pacemaker-commands"
