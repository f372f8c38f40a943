# Prepares one node's database for PAF. The first node makes it, and the others copy it.
# usage: postgresql.sh NODE BINDIR [PRIMARY-ADDRESS]
# shellcheck shell=sh
set -e
data=/run/disk/pg
install -d -o postgres -m 700 $data
install -d -o postgres /run/postgresql
chmod 755 /run/disk
cd /
if [ $# = 2 ]; then
    runuser -u postgres -- "$2/initdb" --no-sync -D $data
    printf '%s\n' "listen_addresses = '*'" "fsync = off" "wal_keep_size = 128MB" "wal_retrieve_retry_interval = 200ms" \
        "unix_socket_directories = '/run/postgresql, /tmp'" "include 'own.conf'" >>$data/postgresql.conf
    echo 'host all all all trust
host replication all all trust' >>$data/pg_hba.conf
else
    runuser -u postgres -- "$2/pg_basebackup" --no-sync --checkpoint=fast -h "$3" -D $data
    runuser -u postgres -- touch $data/standby.signal
fi
echo "primary_conninfo = 'host=10.77.0.100 application_name=$1'" >$data/own.conf
sed -i '/ reject$/d' $data/pg_hba.conf
for own in $(hostname -I) 10.77.0.100; do
    case $own in
    *:*) ;;
    *) sed -i "1i host replication all $own/32 reject" $data/pg_hba.conf ;;
    esac
done
