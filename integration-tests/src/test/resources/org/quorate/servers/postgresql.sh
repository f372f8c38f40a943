# config-examples/postgresql in the lab.
# shellcheck shell=sh
# shellcheck disable=SC2034,SC2154  # shared with site.sh
bin=$(find /usr/lib/postgresql/*/bin -maxdepth 0 | tail -n 1)
version=${bin%/bin}
data=/var/lib/postgresql/${version##*/}/main program=postgres
remote="host=$address user=shop password=shop dbname=postgres connect_timeout=2"

sql() { (cd / && setpriv --reuid postgres "$bin/psql" -XqAt -v ON_ERROR_STOP=1 -c "$1"); }

boot() {
    own_folders
    trace "select 'answer', pg_is_in_recovery();" 'f$' setpriv --reuid postgres "$bin/psql" -XqAt
}

install_package() {
    rm -rf /etc/postgresql/*
    install -d -o postgres /var/lib/postgresql /var/log/postgresql
    pg_createcluster "${version##*/}" main -- --no-sync
}

admit_client() {
    sql "create role shop login password 'shop'; create table written (n int primary key); grant all on written to shop"
}

write() {
    STATEMENT="insert into written values (ROW) on conflict (n) do update set n = excluded.n; \\echo written by pg" \
        exec perl -e "$1" 1000 "$bin/psql" -XqAt -v ON_ERROR_STOP=1 "$remote"
}

rows() { "$bin/psql" -XqAt "$remote" -c 'select n from written'; }
is_whole() { is_shared && [ "$(sql "select count(*) from written where n between 1 and $1")" = "$1" ]; }
kill_server() { pkill -KILL -o -x postgres; }
write_unacknowledged() { sql 'set synchronous_commit = local; insert into written values (-1)'; }
was_rewound() { [ "$(sql 'select min(n) from written')" = 1 ] && grep pg_rewind /var/lib/postgresql/*/main/backup_label.old; }
write_stray() { sql 'select pg_promote()' && sql 'delete from written where n = 1'; }
install_anew() { rm -rf "$data" && install -d -o postgres "$data" && setpriv --reuid postgres "$bin/initdb" -N "$data"; }
rule_for_postgres() {
    sed -i "/^local *all *postgres /s/[^ ]*\$/$1/" /etc/postgresql/*/main/pg_hba.conf && pkill -HUP -o -x postgres
}
refuse_agent() { rule_for_postgres scram-sha-256; }
admit_agent() { rule_for_postgres peer; }
