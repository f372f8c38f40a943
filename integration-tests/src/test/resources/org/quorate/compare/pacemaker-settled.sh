# Succeeds if the nodes in the arguments, which are sorted, are the members, and the DC is idle.
status=$(crm_mon --output-as=xml --exclude=all --include=nodes 2>/dev/null) || exit 1
members=$(echo "$status" | sed -n 's/.*<node name="\([^"]*\)".* online="true".* pending="false" unclean="false".*/\1/p' | sort | xargs)
dc=$(echo "$status" | sed -n 's/.*<node name="\([^"]*\)".* is_dc="true".*/\1/p')
[ "$members" = "$*" ] && [ -n "$dc" ] && crmadmin --status "$dc" --timeout 1s 2>&1 | grep -q S_IDLE
