# config-examples/galera in the lab.
# shellcheck shell=sh
# shellcheck disable=SC2154  # site.sh sets them
# shellcheck source=/dev/null
. "$scripts/mariadb.sh"

boot() { own_folders; }
is_whole() { sql "show status like 'wsrep_cluster_size'" | grep -qw 3 && has_rows "$1"; }
