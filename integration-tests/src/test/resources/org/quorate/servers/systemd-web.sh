# config-examples/systemd-web in the lab. Debian's unit runs under a systemd for one user. SystemdIT has the system's own.
# shellcheck shell=sh
# shellcheck disable=SC2154  # site.sh sets them

boot() {
    own_folders
    sh /run/shared/storm/user-systemd.sh /lib/systemd/system/nginx.service >>/var/log/systemd.log 2>&1
    # shellcheck disable=SC2016
    trace '' yes perl -MIO::Socket::INET -ne '$| = 1; print IO::Socket::INET->new("127.0.0.1:80") && "yes", " answer\n"'
}

install_package() { mkdir /var/lib/nginx /var/log/nginx; }
kill_server() { pkill -KILL -x nginx; }
