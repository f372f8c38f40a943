# Gives a node in namespaces a systemd that has one unit: FILE
# A namespace's first process is taken, so this is a systemd for one user, whose bus stands in for the system's.
# shellcheck shell=sh
set -e
units=/run/systemd/system
mkdir -p $units /run/dbus /run/user/0
cp "$1" $units
printf '%s\n' '[Socket]' ListenStream=/run/user/0/bus >$units/dbus.socket
printf '%s\n' '[Service]' 'ExecStart=dbus-daemon --session --address=systemd: --nofork' >$units/dbus.service
printf '%s\n' '[Unit]' 'Wants=dbus.socket dbus.service' >$units/default.target
printf '%s\n' '[Unit]' Description=nothing >$units/basic.target
ln -s /run/user/0/bus /run/dbus/system_bus_socket
XDG_RUNTIME_DIR=/run/user/0 SYSTEMD_UNIT_PATH=$units setsid /lib/systemd/systemd --user --log-target=console </dev/null &
