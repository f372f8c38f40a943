#!/bin/sh
# Stands for curl, aws and aliyun: a cloud with one instance and one address, which is moved while /run/moved exists.
case "${0##*/} $*" in
curl*instance-id*) echo i-1 ;;
curl*) echo eni-1 ;;
*unassign-* | *disassociate-* | *DeleteRouteEntry*) rm -f /run/moved ;;
*assign-* | *associate-* | *replace-route* | *CreateRouteEntry*) : >/run/moved ;;
*describe-addresses*) echo '"AssociationId": "a-1"' ;;
*describe-instances*) [ ! -e /run/moved ] || echo 10.77.0.160 ;;
*describe-route-tables*) [ ! -e /run/moved ] || echo i-1 ;;
*DescribeRouteTables*) [ ! -e /run/moved ] || echo 'i-1 | 10.77.0.160/32' ;;
*) exit 2 ;;
esac
