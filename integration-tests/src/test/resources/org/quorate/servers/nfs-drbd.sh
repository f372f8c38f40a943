# config-examples/nfs-drbd on virtual machines. The client is a third one, which keeps one file open and locked.
# shellcheck shell=sh
# shellcheck disable=SC2154  # site.sh sets them
desktop=10.77.0.4

# A machine forgets all but its disk, so the page's files are put in place at each boot.
boot() {
    [ "$node" != arbiter ] || return 0
    mkdir -p /dev/vg0 /opt
    ln -sf /dev/loop0 /dev/vg0/nfs
    ln -sfn "$home" /opt/quorate
    cp -r etc /
    mkdir -p /srv/nfs
    # They run at each reload, for seconds.
    rm -f /lib/systemd/system-generators/[ps]*
    command systemctl daemon-reload
}

install_package() { :; }

before_the_page() {
    crm configure property failure-detection=2s
    crm configure primitive power stonith:fence_lab params pcmk_host_list=n1,n2
}

admit_client() {
    mount -t nfs4 -o timeo=50 "$address:/" /mnt
    setsid perl "$scripts/open-file.pl" /mnt/written </dev/null >/run/disk/open-file.log 2>&1 &
}

write() { STATEMENT=ROW exec perl -e "$1" 300000 nc "$desktop" 9000; }
rows() { echo rows | nc "$desktop" 9000; }
is_whole() { grep 'Connected .*UpToDate/UpToDate' /proc/drbd && ! cibadmin -Q | grep drbd-fence-by-handler; }
kill_server() { pkill -KILL -x nfsd; }
logs() { journalctl -n 150; }
