# Removes the folder $1 when stdin closes, which happens at the latest when the JVM exits. It retries, because
# the nodes' programs may still write while they are being killed.
trap '' INT TERM HUP
cat >/dev/null
for _ in 1 2 3 4 5 6 7 8 9 10; do
    rm -rf "$1" 2>/dev/null
    [ -e "$1" ] || exit 0
    sleep 0.2
done
exit 1
