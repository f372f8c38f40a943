# Gives a node a web server called httpd, the commands that start it, and the recipes' scripts.
set -e
[ ! -e /run/site ] || exit 0
mkdir -p /run/site/bin /run/site/init.d
cd /run/site
ln -s /usr/sbin/nginx bin/httpd
cat >httpd.conf <<'END'
user root;
pid /run/site/httpd.pid;
error_log /run/site/httpd.log;
events {}
http {
    access_log off;
    client_body_temp_path /run/site;
    proxy_temp_path /run/site;
    fastcgi_temp_path /run/site;
    uwsgi_temp_path /run/site;
    scgi_temp_path /run/site;
    server { listen 80; return 200 "$hostname\n"; }
}
END
cat >bin/systemctl <<'END'
#!/bin/sh
case "$1 $2" in
'start httpd') [ -e /run/site/httpd.pid ] || /run/site/bin/httpd -e stderr -c /run/site/httpd.conf </dev/null >/dev/null 2>&1 ;;
'stop httpd') [ ! -e /run/site/httpd.pid ] || kill "$(cat /run/site/httpd.pid)" ;;
*) exit 1 ;;
esac
END
cat >bin/start-on-master <<'END'
#!/bin/sh
[ "$3" != MASTER ] || systemctl start httpd
END
printf '#!/bin/bash\nexit 0\n' >bin/all-is-well
cat >bin/tell <<'END'
#!/bin/sh
echo "$1" >>/run/site/told
END
cat >bin/follow-state <<'END'
#!/bin/sh
case $1 in
master) systemctl start httpd ;;
backup) systemctl stop httpd ;;
esac
END
cat >bin/give-up-without-httpd <<'END'
#!/bin/bash
if ! pgrep -x httpd >/dev/null; then
    systemctl stop keepalived
fi
END
# The cloud is a file that names the endpoint's machine. The script prints its status, and always exits with 0.
cat >init.d/Endpoint <<'END'
#!/bin/sh
mine() { [ "$(cat /run/shared/endpoint 2>/dev/null)" = "$(uname -n)" ]; }
case $1 in
start) uname -n >/run/shared/endpoint ;;
stop) ! mine || : >/run/shared/endpoint ;;
status) if mine; then echo OK; else echo 'Not Running'; fi ;;
*) exit 2 ;;
esac
END
cat >init.d/mysqld <<'END'
#!/bin/sh
case $1 in
start)
    install -d -o mysql /run/mysqld
    pgrep -x mariadbd >/dev/null ||
        setsid -f mariadbd --user=mysql --datadir=/srv/mysql/data --bind-address=0.0.0.0 </dev/null >/dev/null 2>&1
    until pgrep -x mariadbd >/dev/null; do sleep 0.2; done
    ;;
stop) while pkill -x mariadbd; do sleep 1; done ;;
status) if pgrep -x mariadbd >/dev/null; then echo running; else echo stopped && exit 3; fi ;;
*) exit 2 ;;
esac
END
chmod 755 bin/all-is-well bin/tell bin/systemctl bin/start-on-master bin/follow-state bin/give-up-without-httpd init.d/*
mount --bind bin /usr/local/sbin
mount --bind init.d /etc/init.d
