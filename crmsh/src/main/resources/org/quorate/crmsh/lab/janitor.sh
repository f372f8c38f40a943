# Removes the folder $1 when stdin closes, which happens at the latest when the JVM exits. It retries for 10 s,
# because the nodes' programs may still be dying. Unlike rm, find also removes cgroups, whose files cannot go first.
trap '' INT TERM HUP
cat >/dev/null
for _ in $(seq 100); do
    find "$1" -depth -delete 2>/dev/null
    [ -e "$1" ] || exit 0
    sleep 0.1
done
exit 1
