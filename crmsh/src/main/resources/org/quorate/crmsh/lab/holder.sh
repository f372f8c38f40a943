# PID 1 of a lab. It creates the memory disk and the switch, reports that it is ready, and waits for stdin to
# close. That happens when the JVM exits for any reason. The kernel then kills every process in the lab.
set -e
mount -t tmpfs -o size=1g,mode=755 lab /run
mkdir /run/lab /run/shared
ip link set lo up
ip link add name switch type bridge forward_delay 0 stp_state 0
ip link set switch up
echo ready
exec env --ignore-signal=CHLD cat >/dev/null
