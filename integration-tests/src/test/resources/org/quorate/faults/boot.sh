# Boots a node of a storm: NODE HOME CROWD [TRAIT...]. The traits are those of StormMachine, BAD_DISK, PAGES=FOLDER,
# SECOND=ADDRESS and the round's Lie. A NODE that ends in -copy gets the machine id of its original.
# shellcheck shell=sh
set -e
node=$1 home=$2 crowd=$3
shift 3
storm=/run/shared/storm
exec </dev/null >>/run/disk/boot.log 2>&1
mkdir /run/booted

# A namespace has the ids of its host. A machine has its own, and a new boot id each time.
cat /proc/sys/kernel/random/uuid >/run/booted/boot_id
mount --bind /run/booted/boot_id /proc/sys/kernel/random/boot_id
echo "${node%-copy}" | md5sum | cut -c1-32 >/run/booted/machine-id
[ ! -e /etc/machine-id ] || mount --bind /run/booted/machine-id /etc/machine-id

through=
for trait in "$@"; do
    case $trait in
    BUSY) for _ in $(seq $((2 * $(nproc)))); do setsid sh -c 'while :; do :; done' & done ;;
    SECOND=*) ip address add "${trait#*=}/24" dev eth0 ;;
    NO_CGROUP) umount /sys/fs/cgroup ;;
    NO_REAL_TIME) through="$through prlimit --rtprio=0 --nice=0 setpriv --bounding-set=-sys_nice" ;;
    BAD_DISK) through="$through env LD_PRELOAD=$storm/bad-disk.so" ;;
    RESTARTED_BY_HAND)
        install -D $storm/ledger.sh /run/booted/init.d/ledger
        mount --bind /run/booted/init.d /etc/init.d
        ;;
    EARLY_UNIT)
        printf '%s\n' '[Service]' Restart=always "ExecStart=perl $storm/canary.pl $storm/signs early 5" >/run/booted/early.service
        sh $storm/user-systemd.sh /run/booted/early.service
        ;;
    PAGES=*)
        # The JVM's large files become this node's own, so that no other program loses a page.
        read -r jdk <"$home/lib/java-home"
        mkdir -p "${trait#*=}"
        for file in "$jdk/lib/modules" "$jdk/lib/server/libjvm.so" "$home/lib/$(cat "$home/lib/build")/quorated.aot"; do
            [ -e "$file" ] || continue # The distribution for tests has no cache.
            copy=${trait#*=}/${file##*/}
            [ -e "$copy" ] || { cp -pL "$file" "$copy" && sync "$copy"; }
            mount --bind "$copy" "$file"
        done
        setsid perl $storm/evict.pl "${trait#*=}"/* &
        ;;
    esac
done
setsid perl -e 'for (1 .. shift) { fork // die "cannot fork: $!" or sleep }' "$crowd"
setsid perl $storm/addresses.pl $storm/signs "$node" address=10.77.0.100 gateway=10.77.0.101 &
setsid perl $storm/monitor.pl $storm/verdicts "$node" "$home/bin/crm" &
# The daemon writes its log itself. Only what it says on standard error would be missing there.
# shellcheck disable=SC2086
setsid $through perl $storm/unit.pl $storm/daemons "$node" "$home/bin/quorated" /run/disk/quorate/quorated.conf \
    >/dev/null 2>>/run/disk/quorated.log &
