# Makes the calls that so many new Dummy resources need on three nodes, on all cores and without a cluster:
# three probes, a start and a monitor each.
export OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=alone
states=$(mktemp -d -p /run) || exit
cores=$(nproc)
for core in $(seq "$cores"); do
    for number in $(seq "$core" "$cores" "$1"); do
        for action in monitor monitor monitor start monitor; do
            OCF_RESKEY_state=$states/$number $OCF_ROOT/resource.d/heartbeat/Dummy $action 2>/dev/null
        done
    done &
done
wait
[ "$(find "$states" -type f | wc -l)" -eq "$1" ] && rm -r "$states"
