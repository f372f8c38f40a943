# Makes what the parameters of agents.txt name, in /run/try.
set -e
mkdir -p /run/try/source /run/try/mounted /run/try/module /run/resource-agents
cd /run/try
cat >nginx.conf <<END
pid /run/try/nginx.pid;
error_log /run/try/nginx.log;
events { }
http { access_log off; server { listen 127.0.0.1:80; location / { return 200 well; } } }
END
printf 'pid file = /run/try/rsyncd.pid\nport = 8730\n[module]\npath = /run/try/module\n' >rsyncd.conf
printf 'port 6379\nbind 127.0.0.1\ndir /run/try\n' >redis.conf
cat >apache.conf <<END
ServerName localhost
ServerRoot /run/try
PidFile /run/try/apache.pid
ErrorLog /run/try/apache.log
Mutex file:/run/try default
Listen 127.0.0.1:8081
User www-data
Group www-data
LoadModule mpm_event_module /usr/lib/apache2/modules/mod_mpm_event.so
LoadModule authz_core_module /usr/lib/apache2/modules/mod_authz_core.so
LoadModule status_module /usr/lib/apache2/modules/mod_status.so
<Location /server-status>
SetHandler server-status
</Location>
END
printf 'http_port 127.0.0.1:3128\npid_filename /run/squid.pid\ncache_log /run/try/squid.log\naccess_log none\n' >squid.conf
mkdir -p named /run/named
cat >named.conf <<END
options { directory "/run/try/named"; pid-file "/run/named/named.pid"; listen-on { 127.0.0.1; }; listen-on-v6 { none; };
  recursion no; dnssec-validation no; session-keyfile "/run/named/session.key"; };
zone "localhost" { type master; file "/etc/bind/db.local"; };
include "/etc/bind/rndc.key";
controls { inet 127.0.0.1 allow { localhost; } keys { "rndc-key"; }; };
END
if id bind >/dev/null 2>&1; then
    chown bind named /run/named
fi
if ls /usr/lib/postgresql/*/bin/initdb >/dev/null 2>&1; then
    # What is under /run has no room for another database.
    mkdir -p /run/disk/pg && chown postgres /run/disk/pg && chmod 755 /run/try /run/disk
    su postgres -c '/usr/lib/postgresql/*/bin/initdb -D /run/disk/pg/data -A trust' >/run/try/initdb.log
fi
cat >my.cnf <<END
[mysqld]
innodb_buffer_pool_size = 32M
innodb_log_file_size = 8M
bind-address = 127.0.0.1
log-bin = binary
server-id = 1
END
if command -v mariadb-install-db >/dev/null; then
    mariadb-install-db --defaults-file=/run/try/my.cnf --datadir=/run/try/mysql --user=root \
        --auth-root-authentication-method=normal --skip-test-db >/run/try/install.log
fi
{ cat my.cnf && echo 'init-file = /run/try/accounts.sql'; } >elected.cnf
echo "grant all on *.* to r@localhost identified by 'r';" >accounts.sql
cat my.cnf - >galera.cnf <<END
user = root
binlog_format = ROW
wsrep_on = ON
wsrep_cluster_address = gcomm://
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = gcache.size=8M
wsrep_node_address = 10.77.0.1
END
printf '127.0.0.1 localhost\n10.77.0.1 n1\n' >hosts
mount --bind hosts /etc/hosts
if [ -d /var/lib/rabbitmq ] && [ -d /var/log/rabbitmq ]; then
    for folder in /var/lib/rabbitmq /var/log/rabbitmq; do
        mount -t tmpfs -o "uid=$(id -u rabbitmq)" none "$folder"
    done
fi
# machine-info counts the lines that machinectl prints; there is no systemd here to ask.
mount -t tmpfs none /usr/local/sbin
printf '#!/bin/sh\necho "0 machines listed."\n' >/usr/local/sbin/machinectl
chmod +x /usr/local/sbin/machinectl
