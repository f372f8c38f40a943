# Runs a line in a recipe's folder, with the functions of its script: HOME RECIPE LINE [ARGUMENT]
# The script may replace the functions here, and adds:
#   install_package  does what the package does on a new machine
#   kill_server
#   write WRITER     runs that text of writer.pl
#   rows             prints all rows through the address
# That of a server with replicas sets $data and $program, and adds:
#   write_unacknowledged, was_rewound
#   write_stray      deletes row 1 on a replica
#   refuse_agent, admit_agent
# shellcheck shell=sh
# shellcheck disable=SC2034,SC2317
set -e
scripts=${0%/*} home=$1 recipe=$2 line=$3
shift 3
address=10.77.0.100
node=$(uname -n)

# Gives a node in namespaces folders of its own, which outlast a power loss.
own_folders() {
    chmod 755 /run/disk
    mkdir -p /run/disk/etc /run/disk/work /run/disk/lib /run/disk/log
    mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/disk/etc,workdir=/run/disk/work /etc
    mount --bind /run/disk/lib /var/lib
    mount --bind /run/disk/log /var/log
    mount -t tmpfs shm /dev/shm
    mount -t tmpfs tmp /var/tmp
    printf '%s\n' '127.0.0.1 localhost' '10.77.0.1 n1' '10.77.0.2 n2' '10.77.0.3 n3' >/etc/hosts
    echo 'hosts: files' >/etc/nsswitch.conf
    [ ! -e /var/lib/earlier ] || { rm -rf "${data:?}" && mv /var/lib/earlier "$data"; }
}

trace() { # QUESTION YES CLIENT...
    setsid perl "$scripts/server.pl" /run/shared/storm/signs "$node" "$@" </dev/null >/dev/null 2>&1 &
}

# Whether every node is in the newest epoch, and a replica may take over.
is_shared() {
    attrd_updater -Q -A -n data-position-db-server | cut -d '"' -f 6 | cut -d : -f 1,3 | sort | tr '\n' ' ' |
        tee /dev/stderr | grep -qx '\([0-9]*\):replica \1:replica \1:shared ' &&
        crm_attribute -p db-server -G -q | grep -x '[0-9]\+'
}

# At the next boot the server's disk has lost all that is written from now on.
stop_syncing() {
    pkill -STOP -x "${program:?}"
    cp -a "$data" /var/lib/earlier
    pkill -CONT -x "$program"
}

lose_data() { pkill -STOP -x "$program" && rm -rf "$data" && pkill -KILL -x "$program"; }
kept() { find "${data%/*}" -maxdepth 1 -path "$data.*"; }
drop_kept() { rm -rf "$data".ahead-* "$data".diverged*; }

boot() { own_folders; }
before_the_page() { :; }
admit_client() { :; }
# Whether this node replicates, and has that row.
is_whole() { :; }
logs() { find /var/log /run/resource-agents /run/quorate -name '*.log' -exec tail -n 150 {} +; }
# No unit starts at boot here.
systemctl() { :; }

# shellcheck source=/dev/null
. "$scripts/$recipe.sh"
PATH=$home/lib/helpers:$PATH
cd "$home/config-examples/${example:-$recipe}"
case $line in
'apt-get install '*) install_package ;;
*) eval "$line" ;;
esac
