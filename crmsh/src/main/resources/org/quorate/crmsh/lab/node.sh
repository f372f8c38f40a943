# PID 1 of a node. $1 is its name, $2 its disk folder, $3 and $4 its addresses. $5 is "cgroups" if it has
# a cgroup namespace. Exits when stdin closes.
set -e
# Use the system call: in a user namespace, the file in /proc belongs to the host's root.
hostname "$1" 2>/dev/null || perl -e 'exit !(syscall(+(`uname -m` =~ /^x86/ ? 170 : 161), $ARGV[0], length $ARGV[0]) == 0)' "$1"
mount --rbind "$2" /mnt
cd /run/shared
# Hide the host's sockets, cgroups and watchdog from the node.
mount -t tmpfs -o size=64m,mode=755 run /run
mkdir /run/disk /run/lock /run/shared
mount --no-canonicalize --bind . /run/shared
cd /
mount --move /mnt /run/disk
# Merely covered, the host's cgroups would still be listed in /proc/mounts.
[ "$5" != cgroups ] || umount --lazy /sys/fs/cgroup 2>/dev/null || :
if mount -t sysfs sysfs /mnt 2>/dev/null; then
    mount --move /mnt /sys
fi
if [ "$5" = cgroups ]; then
    mount -t cgroup2 cgroup2 /sys/fs/cgroup
elif [ -d /sys/fs/cgroup ]; then
    mount -t tmpfs -o ro cgroup /sys/fs/cgroup
fi
for device in /dev/watchdog /dev/watchdog[0-9]; do
    [ ! -e "$device" ] || mount --bind /dev/null "$device"
done
echo ready
# Wait until the lab has attached the network link.
read -r _
ip -batch - <<END
link set lo up
link set eth0 up
address add $3/24 dev eth0
address add $4/64 dev eth0 nodad
END
echo ready
# With the signal ignored, the kernel reaps the orphans of process 1. A shell's trap does not last: dash
# resets this signal.
exec env --ignore-signal=CHLD cat >/dev/null
