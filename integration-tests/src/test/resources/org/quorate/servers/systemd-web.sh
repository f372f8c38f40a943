# config-examples/systemd-web in the lab. A namespace's first process is taken, so Debian's unit runs under a systemd
# for one user, whose bus stands in for the system's. SystemdIT has the system's own.
# shellcheck shell=sh
# shellcheck disable=SC2154  # site.sh sets them
units=/run/systemd/system

boot() {
    own_folders
    mkdir -p $units /run/dbus /run/user/0
    cp /lib/systemd/system/nginx.service $units
    printf '%s\n' '[Socket]' ListenStream=/run/user/0/bus >$units/dbus.socket
    printf '%s\n' '[Service]' 'ExecStart=dbus-daemon --session --address=systemd: --nofork' >$units/dbus.service
    printf '%s\n' '[Unit]' 'Wants=dbus.socket dbus.service' >$units/default.target
    printf '%s\n' '[Unit]' Description=nothing >$units/basic.target
    ln -s /run/user/0/bus /run/dbus/system_bus_socket
    XDG_RUNTIME_DIR=/run/user/0 SYSTEMD_UNIT_PATH=$units setsid /lib/systemd/systemd --user --log-target=console \
        </dev/null >>/var/log/systemd.log 2>&1 &
    # shellcheck disable=SC2016
    trace '' yes perl -MIO::Socket::INET -ne '$| = 1; print IO::Socket::INET->new("127.0.0.1:80") && "yes", " answer\n"'
}

install_package() { mkdir /var/lib/nginx /var/log/nginx; }
kill_server() { pkill -KILL -x nginx; }
