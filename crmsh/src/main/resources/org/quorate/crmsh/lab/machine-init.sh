#!/bin/sh
# The first PID 1 of a virtual machine. It builds the root file system from the host's read-only root and an
# overlay in memory. The machine therefore has all the host's programs. Everything written outside /run/disk
# is lost at power-off, unless that has an image root.img for the overlay.
# The kernel command line sets lab_name, lab_number, lab_disk, lab_calls and lab_shared (three host folders), and
# lab_init (the final PID 1).
# shellcheck disable=SC2154
set -e
export PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8
kernel=$(uname -r)

# If the lab runs without root, the host's files belong to the user "nobody", and setuid programs would run as
# that user. mount is setuid, so the first remount (read-only, nosuid) uses the raw system call.
perl -e 'my @names = ("none", "/", ""); exit(0 != syscall 165, $names[0], $names[1], 0, 1 | 2 | 32, 0)'
mount -t proc proc /proc
modules=/usr/lib/uml/modules/$kernel
insmod "$modules/kernel/fs/overlayfs/overlay.ko"
mount -t tmpfs -o size=75%,mode=755 layer /mnt
mkdir /mnt/layer /mnt/root
if [ -e "$lab_disk/root.img" ]; then
    mkdir /mnt/disk
    mount -t hostfs -o "$lab_disk" disk /mnt/disk
    insmod "$modules/kernel/drivers/block/loop.ko"
    losetup /dev/loop1 /mnt/disk/root.img
    mount -t ext4 /dev/loop1 /mnt/layer
fi
mkdir -p /mnt/layer/upper /mnt/layer/work
mount -t overlay -o nosuid,lowerdir=/,upperdir=/mnt/layer/upper,workdir=/mnt/layer/work root /mnt/root
cd /mnt/root
mkdir -p "lib/modules/$kernel"
mount --bind "$modules" "lib/modules/$kernel"
mount -t proc proc proc
mount -t sysfs sysfs sys
mount -t cgroup2 cgroup2 sys/fs/cgroup 2>/dev/null || :
mount -t devtmpfs dev dev
mkdir -p dev/pts dev/shm
mount -t devpts devpts dev/pts
mount -t tmpfs shm dev/shm
mount -t tmpfs -o mode=755 run run
mkdir -p run/lock run/disk run/calls run/shared
mount -t hostfs -o "$lab_disk" disk run/disk
mount -t hostfs -o "$lab_calls" calls run/calls
mount -t hostfs -o "$lab_shared" shared run/shared
pivot_root . mnt
exec chroot . /bin/sh /run/calls/begin.sh
