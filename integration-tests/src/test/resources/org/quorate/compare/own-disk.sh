# Mounts a file system of its own on the folder $1, so that it can be stalled. Its content survives a power loss.
set -e
! mountpoint -q "$1" || exit 0
mkdir -p "$1"
[ -e /run/disk/own.img ] || mkfs.ext4 -q -d "$1" /run/disk/own.img 128M
mount -o loop /run/disk/own.img "$1"
rmdir "$1/lost+found" 2>/dev/null || :
chmod 700 "$1"
