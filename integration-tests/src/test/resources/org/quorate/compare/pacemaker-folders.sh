# Gives a lab node its own copies of the folders that Corosync, Pacemaker and crmsh write to, once per boot.
set -e
[ ! -e /run/home ] || exit 0
# A Pacemaker that panics resets the machine, and the kernel is the host's.
[ ! -e /proc/sysrq-trigger ] || mount --bind /dev/null /proc/sysrq-trigger
for folder in /var/lib/corosync /var/lib/pacemaker /var/log; do
    mkdir -p "/run/disk$folder"
    mount --bind "/run/disk$folder" "$folder"
done
mount -t tmpfs -o mode=1777 shm /dev/shm
mount -t tmpfs cache /var/cache
mount --bind /run/disk/hosts /etc/hosts
mkdir -p /run/crm /run/resource-agents /var/log/pacemaker /var/log/crmsh /var/log/nginx
for folder in cib pengine cores blackbox; do
    mkdir -p "/var/lib/pacemaker/$folder"
done
chown -R hacluster:haclient /run/crm /var/lib/pacemaker /var/log/pacemaker
mkdir /run/home
