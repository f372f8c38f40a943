# config-examples/mariadb in the lab.
# shellcheck shell=sh
# shellcheck disable=SC2034,SC2154  # shared with site.sh
data=/var/lib/mysql program=mariadbd
remote="--no-defaults --host=$address --user=shop --password=shop --connect-timeout=1 -sNn shop"

sql() { mariadb -sN -e "$1"; }

boot() {
    own_folders
    trace "select 'answer', @@read_only;" '0$' mariadb -sNn --skip-reconnect
}

install_package() {
    printf '%s\n' '[mariadbd]' tmpdir=/var/tmp innodb-log-file-size=8M innodb-use-native-aio=0 \
        >/etc/mysql/mariadb.conf.d/99-lab.cnf
    install -d -o mysql /var/log/mysql
    mariadb-install-db --user=mysql --datadir=/var/lib/mysql --skip-test-db
}

admit_client() {
    sql "create database shop; create table shop.written (n int primary key, at datetime(6));
        grant select, insert, update on shop.* to shop@'%' identified by 'shop'"
}

# shellcheck disable=SC2086
write() { exec perl -e "$1" 1000 mariadb $remote; }
# shellcheck disable=SC2086
rows() { mariadb $remote -e 'select n from written'; }
has_rows() { [ "$(sql "select count(*) from shop.written where n between 1 and $1")" = "$1" ]; }
is_whole() { is_shared && has_rows "$1"; }
kill_server() { pkill -KILL -x mariadbd; }
write_unacknowledged() { ! timeout 1 mariadb -e 'insert into shop.written values (-1, null)'; }
was_rewound() { [ "$(sql 'select min(n) from shop.written')" = 1 ]; }
write_stray() { sql 'delete from shop.written where n = 1'; }
install_anew() { rm -rf "$data" && install_package; }
give_root_a_password() { sql "alter user root@localhost identified by 'pine'"; }
take_the_password_back() { mariadb -ppine -e 'alter user root@localhost identified via unix_socket'; }

refuse_agent() {
    sql "grant all on *.* to keeper@localhost identified by 'keeper' with grant option;
        alter user root@localhost, mysql@localhost account lock"
}

admit_agent() { mariadb -ukeeper -pkeeper -e 'alter user root@localhost, mysql@localhost account unlock'; }
