# Debian's Patroni and etcd in synchronous mode. Its callback moves the address, so the client is that of the recipe.
# shellcheck shell=sh
# shellcheck disable=SC2034,SC2154  # shared with site.sh
# shellcheck source=/dev/null
. "$scripts/postgresql.sh"
example=postgresql

run_patroni() { # TIMING
    own_folders
    own=10.77.0.${node#n}
    install -d -o postgres /var/lib/postgresql /run/postgresql
    setsid etcd --name "$node" --data-dir /var/lib/etcd --listen-peer-urls "http://$own:2380" \
        --initial-advertise-peer-urls "http://$own:2380" --listen-client-urls "http://$own:2379" \
        --advertise-client-urls "http://$own:2379" \
        --initial-cluster n1=http://10.77.0.1:2380,n2=http://10.77.0.2:2380,n3=http://10.77.0.3:2380 \
        </dev/null >/var/log/etcd.log 2>&1 &
    cat >/run/patroni.yml <<END
scope: db
name: $node
restapi: {listen: "$own:8008", connect_address: "$own:8008"}
etcd3: {hosts: "$own:2379"}
watchdog: {mode: "off"}
bootstrap:
  dcs: {$1, synchronous_mode: true, postgresql: {use_pg_rewind: true}}
  pg_hba: ["host all,replication all 10.77.0.0/24 scram-sha-256"]
postgresql:
  listen: 0.0.0.0:5432
  connect_address: $own:5432
  data_dir: /var/lib/postgresql/data
  bin_dir: $bin
  pgpass: /var/lib/postgresql/pgpass
  authentication: {superuser: {username: postgres, password: a}, replication: {username: copy, password: b}}
  callbacks: {on_start: /run/tell-role, on_role_change: /run/tell-role}
END
    mkfifo -m 666 /run/roles
    # shellcheck disable=SC2016
    printf '%s\n' '#!/bin/sh' 'echo "$2" >/run/roles' >/run/tell-role
    chmod 755 /run/tell-role
    cd /
    (
        grep -qx -m 1 'master\|primary' <>/run/roles
        ip address add "$address/24" dev eth0
        announce-address eth0 "$address" 5 200
    ) </dev/null >/dev/null 2>&1 &
    setsid runuser -u postgres patroni /run/patroni.yml </dev/null >/var/log/patroni.log 2>&1 &
}

protected_leader() {
    members=$(curl -s --noproxy '*' http://10.77.0.1:8008/cluster)
    echo "$members" | grep -q sync_standby
    echo "$members" | sed 's/.*"name": "\(n.\)", "role": "leader".*/\1/'
}
