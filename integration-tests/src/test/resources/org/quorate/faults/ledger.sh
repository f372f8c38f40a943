#!/bin/sh
# An init script whose service takes three seconds to stop, which is longer than a takeover.
storm=/run/shared/storm
pidfile=/run/ledger.pid
runs() { [ -s $pidfile ] && kill -0 "$(cat $pidfile)" 2>/dev/null; }
case $1 in
start)
    if ! runs; then
        setsid perl $storm/canary.pl $storm/signs ledger 5 </dev/null >/dev/null 2>&1 &
        echo $! >$pidfile
    fi
    ;;
stop)
    ! runs || { sleep 3 && kill "$(cat $pidfile)"; }
    while runs; do sleep 0.1; done
    rm -f $pidfile
    ;;
restart) "$0" stop && "$0" start ;;
status) runs || exit 3 ;;
*) exit 2 ;;
esac
