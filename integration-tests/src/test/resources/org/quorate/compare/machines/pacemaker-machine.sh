# Lets Pacemaker run the example on a machine. $1 is Quorate's distribution; $2 is "sbd" for a watchdog; $3 is
# the disk of sbd, or empty.
set -e
# DRBD's handlers call Pacemaker's own commands. The address has the same agent as under Quorate.
sed -i 's|PATH=[^ ]*/lib/helpers:[^ ]* ||' /etc/drbd.d/mysql.res
ln -sfn "$1/lib/ocf/resource.d/quorate" /usr/lib/ocf/resource.d/quorate
ln -sf "$1/lib/helpers/announce-address" /usr/sbin/announce-address
export HA_SBIN_DIR=/usr/sbin
# On the lab's disk all new files belong to root, so Pacemaker's user gets a file system of its own.
if [ ! -d /var/lib/pacemaker/lost+found ]; then
    [ -e /run/disk/pacemaker.img ] || mkfs.ext4 -q -d /var/lib/pacemaker /run/disk/pacemaker.img 32M
    mount -o loop /run/disk/pacemaker.img /var/lib/pacemaker
    chown -R hacluster:haclient /var/lib/pacemaker
fi
if [ "$2" = sbd ] && [ ! -e /run/sbd.pid ]; then
    # The first watchdog is User Mode Linux's own, which needs a program on the host.
    modprobe softdog
    # The lab has made it a link, and Pacemaker knows sbd only by this path.
    cp --remove-destination "$(readlink -f /usr/sbin/sbd)" /usr/sbin/sbd
    set -a
    # shellcheck disable=SC1091
    . /etc/default/sbd
    export SBD_WATCHDOG_DEV=/dev/watchdog1
    [ -z "$3" ] || export SBD_DEVICE="$3"
    sbd -p /run/sbd.pid watch >>/run/disk/sbd.log 2>&1 &
    export starting_sbd=$!
fi
set +e
