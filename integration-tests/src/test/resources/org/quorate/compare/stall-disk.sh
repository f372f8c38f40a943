# Stalls the file system that is mounted on $1 until stdin closes, which happens at the latest when the JVM exits.
# It runs outside the lab: a process that waits for a frozen file system cannot be killed.
set -e
trap '' INT TERM HUP PIPE
exec 3<"$1"
# Never the file system of the host.
[ "$(stat -L -c %Hd /proc/self/fd/3)" = 7 ] && [ "$(stat -L -c %d /proc/self/fd/3)" != "$(stat -L -c %d /proc/self/fd/3/..)" ] || exit 1
fsfreeze --freeze /proc/self/fd/3
echo stalled || :
cat >/dev/null || :
fsfreeze --unfreeze /proc/self/fd/3
