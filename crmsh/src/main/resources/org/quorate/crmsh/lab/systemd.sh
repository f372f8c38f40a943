# Makes systemd PID 1 of a machine whose network is up. systemd runs the lab's commands as a service. The
# host's units run only if those commands start them.
# shellcheck disable=SC2154
units=/etc/systemd/system
echo "$lab_name" >/etc/hostname
# Keep systemd from emptying /tmp at boot, because the distribution may be there.
mkdir -p /etc/tmpfiles.d
ln -sf /dev/null /etc/tmpfiles.d/tmp.conf
ln -sf /dev/null $units/timers.target
ln -sf lab.target $units/default.target
cat >$units/lab.target <<END
[Unit]
Description=A machine of the laboratory
Requires=basic.target
Wants=lab.service
After=basic.target
AllowIsolate=yes
END
# This service takes commands until power-off, even while all other units are being stopped.
cat >$units/lab.service <<END
[Unit]
Description=The laboratory's commands
DefaultDependencies=no
After=basic.target
[Service]
ExecStart=/bin/sh -c "stty raw -echo; exec perl /run/calls/console.pl"
StandardInput=tty-force
StandardOutput=tty
StandardError=tty
TTYPath=/dev/console
Environment=HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin
TasksMax=infinity
END
# systemd does this on a real machine, but not where it sees the files of a container. Without it a sandboxed
# unit, such as logind, keeps every file system that was mounted at its start, and with it the device.
mount --make-rshared /
exec /lib/systemd/systemd --log-target=kmsg --show-status=0
