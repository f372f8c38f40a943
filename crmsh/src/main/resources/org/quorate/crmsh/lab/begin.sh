# Runs once a machine has its root file system: sets its name and network, then runs the lab's commands.
# shellcheck disable=SC2154
umount -l /mnt
hostname "$lab_name" 2>/dev/null || echo "$lab_name" >/proc/sys/kernel/hostname
# Files that only the host's root may read are unreadable here. Agents that switch users need /etc/shadow.
if [ ! -r /etc/shadow ]; then
    rm -f /etc/shadow
    (umask 077 && sed 's/^\([^:]*\):.*/\1:*:19000:0:99999:7:::/' /etc/passwd >/etc/shadow)
fi
# The kernel keeps each of the host's files open that it has read. An index of all manual pages, which dpkg would
# make, can exceed the host's limit of open files, and then no program starts any more.
rm -f /var/lib/man-db/auto-update
# Avoid User Mode Linux's own block device: under network load it stops taking replies, and all callers hang.
modprobe loop
losetup /dev/loop0 /run/calls/block
modprobe nbd nbds_max=1 max_part=0
# A real disk does not wait for the machine's processor.
chrt --fifo 99 perl /run/calls/shared-disk.pl /run/shared/disk /dev/nbd0 </dev/null
modprobe ipv6
ip -batch - <<END
link set lo up
link set vec0 name eth0
link set eth0 up
address add 10.77.0.$lab_number/24 dev eth0
address add fd77::$lab_number/64 dev eth0 nodad
END
if [ "$lab_init" = systemd ]; then
    . /run/calls/systemd.sh
fi
stty raw -echo </dev/console
exec perl /run/calls/console.pl </dev/console >/dev/console 2>&1
