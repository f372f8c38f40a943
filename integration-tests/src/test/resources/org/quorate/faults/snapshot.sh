#!/bin/sh
# Copies a running daemon's folder as it is at one moment: snapshot.sh FOLDER COPY
# A copy counts if the folder still equals it afterwards. Stopping the daemon instead could cost its lease.
for _ in $(seq 20); do
    rm -rf "$2"
    if cp -a "$1" "$2" && diff -rq --no-dereference "$1" "$2" >&2; then
        exit 0
    fi
    sleep 0.1
done
echo "$1 has changed during each of 20 copies" >&2
exit 1
