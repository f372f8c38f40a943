# Runs Corosync and Pacemaker in the order of their systemd units. SIGTERM shuts both down.
corosync -f -c /run/disk/corosync.conf &
corosync=$!
for _ in $(seq 300); do
    ! corosync-cfgtool -s >/dev/null 2>&1 || break
    sleep 0.1
done
# sbd is ready only when Corosync runs, and Pacemaker looks for it only at its start.
[ -z "${starting_sbd:-}" ] || wait "$starting_sbd"
# The status of 1,000 resources does not fit the default of 128 KiB, and crm_mon then fails for good.
[ ! -e /run/disk/many-resources ] || export PCMK_ipc_buffer=524288
PCMK_logfile=/run/disk/pacemaker.log PCMK_logfacility=none pacemakerd &
pacemaker=$!
echo "$pacemaker" >/run/pacemakerd.pid
trap 'kill "$pacemaker"' TERM
# The first wait also ends when the signal arrives.
wait "$pacemaker"
wait "$pacemaker"
kill "$corosync"
wait "$corosync"
