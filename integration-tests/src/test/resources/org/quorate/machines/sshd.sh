# Lets the holder of that public key log in as root. A node in namespaces first gets a root of its own.
# shellcheck shell=sh
set -e
if [ ! -d /run/systemd/system ]; then
    for folder in etc usr var root; do
        mkdir /run/disk/$folder /run/disk/$folder.work
        mount -t overlay overlay -o lowerdir=/$folder,upperdir=/run/disk/$folder,workdir=/run/disk/$folder.work /$folder
    done
else
    mkdir /etc/systemd/system/quorated.service.d
    printf '[Service]\nEnvironment="QUORATE_JAVA_OPTS=%s"\n' "$2" >/etc/systemd/system/quorated.service.d/lab.conf
fi
# The lab has no network, and reading the lists takes a virtual machine a minute.
rm -rf /var/lib/apt/lists/* /etc/apt/sources.list* /var/lib/man-db/auto-update
mkdir -p /run/sshd
echo "$1" >/run/authorized
ssh-keygen -q -t ed25519 -N '' -f /run/host-key
/usr/sbin/sshd -f /dev/null -h /run/host-key -o AuthorizedKeysFile=/run/authorized -o StrictModes=no \
    -o 'Subsystem=sftp internal-sftp' -o "SetEnv=\"QUORATE_JAVA_OPTS=$2\""
