#!/bin/sh
# Stands for curl, dig, jq and the commands of clouds: a cloud
# with one instance and one address, which is moved while /run/moved exists.
case "${0##*/} $*" in
curl*instance-id*) echo i-1 ;;
curl* | jq* | *"floating ip list"*) echo eni-1 ;;
*--version | *configurations* | *"routes list"* | *get-change*) ;;
*"routes delete"* | *"floating ip unset"*) rm -f /run/moved ;;
*"routes create"* | *"floating ip set"* | *change-resource-record-sets*) : >/run/moved ;;
*"routes describe"*) [ ! -e /run/moved ] || echo https://www.googleapis.com/compute/v1/projects/eni-1/zones/eni-1/instances/eni-1 ;;
*"floating ip show"*) [ ! -e /run/moved ] || printf 'port_id: port-1\nfloating_ip_address: 10.77.0.160\n' ;;
*list-resource-record-sets*) echo "db. 10 A RESOURCERECORDS 10.77.0.$([ -e /run/moved ] && echo 160 || echo 9)" ;;
*" unassign-"* | *disassociate-* | *DeleteRouteEntry*) rm -f /run/moved ;;
*assign-* | *associate-* | *replace-route* | *CreateRouteEntry*) : >/run/moved ;;
*describe-addresses*) echo '"AssociationId": "a-1"' ;;
*describe-instances* | *"private-ip list"* | dig*) [ ! -e /run/moved ] || echo 10.77.0.160 ;;
*describe-route-tables*) [ ! -e /run/moved ] || echo i-1 ;;
*DescribeRouteTables*) [ ! -e /run/moved ] || echo 'i-1 | 10.77.0.160/32' ;;
*) exit 2 ;;
esac
