#!/bin/sh
# A fake of 'azure vm endpoint'. One public port belongs to one machine at a time.
endpoints=/run/shared/endpoints
touch $endpoints
case $3 in
list) sed -n "s/^$4 /data: /p" $endpoints ;;
delete) sed -i "/^$4 $5\$/d" $endpoints ;;
create)
    if grep -q " $5-$7-" $endpoints; then
        echo "error: port $7 is already in use" >&2
        exit 1
    fi
    echo "$6 $5-$7-$8" >>$endpoints
    ;;
*) exit 1 ;;
esac
