# Gives a node the scripts and the interfaces that keepalived.conf names. Interfaces are lost with the power.
set -e
cat >/run/disk/tell <<'END'
#!/bin/sh
echo "$*" >>/run/disk/calls
END
cat >/run/disk/stopper <<'END'
#!/bin/bash
if [ -e /run/give-up ]; then
    kill $(cat /run/keepalived.pid)
fi
exit 0
END
chmod 755 /run/disk/tell /run/disk/stopper
touch /run/disk/calls
for name in lan1 lan2; do
    ip link show "$name" >/dev/null 2>&1 || ip link add "$name" type veth peer name "far-$name"
    ip link set "$name" up
    ip link set "far-$name" up
done
