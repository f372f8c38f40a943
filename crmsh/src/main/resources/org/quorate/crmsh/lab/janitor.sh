# Removes the folder $1 when standard input ends, which happens at the latest when the JVM does, however it
# ends. The programs of the nodes are being killed meanwhile and may still write: so it retries.
trap '' INT TERM HUP
cat >/dev/null
for _ in 1 2 3 4 5 6 7 8 9 10; do
    rm -rf "$1" 2>/dev/null
    [ -e "$1" ] || exit 0
    sleep 0.2
done
exit 1
