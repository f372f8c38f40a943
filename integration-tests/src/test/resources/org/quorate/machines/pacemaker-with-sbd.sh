# Starts Debian's units of Pacemaker and sbd. It arms the watchdog, so it is only for a virtual machine.
# shellcheck shell=sh
set -e
cp /run/disk/corosync.conf /etc/corosync
cp /run/disk/hosts /etc
ln -s /run/disk/quorate /etc/quorate
# The first watchdog is User Mode Linux's own, which needs a program on the host.
# Unlike Debian's usual kernel, this one would not let sbd turn softdog off.
modprobe softdog nowayout=0
printf 'SBD_DEVICE="/dev/nbd0"\nSBD_WATCHDOG_DEV=/dev/watchdog1\n' >>/etc/default/sbd
journalctl --follow --output short-precise >/run/disk/journal.log 2>&1 &
systemctl enable sbd
systemctl start --no-block corosync pacemaker
