# Sourced by the alert agents. Sets $summary, one line on the event, and $severity: critical, warning or info.
# It ends the agent for an event below its attribute "level", which is warning unless set.
# shellcheck shell=sh

fail() {
    echo "${0##*/}: $1" >&2
    exit 1
}

[ -n "${CRM_alert_kind:-}" ] || fail "this is an alert agent; see docs/operate/monitoring.md"
[ -n "${CRM_alert_recipient:-}" ] || fail "the alert has no recipient; add one with 'to'"

node=${CRM_alert_node:-} resource=${CRM_alert_rsc:-} description=${CRM_alert_desc:-} code=${CRM_alert_rc:-0}
severity=warning
case $CRM_alert_kind in
node) summary="node $node is now $description" ;;
quorum) summary="$node: $description" ;;
blocked)
    summary="$resource is blocked: $description"
    [ "$code" != 0 ] || summary="$resource is $description"
    ;;
fencing | lapse | incident) summary=$description ;;
resource)
    summary="${CRM_alert_task:-} of $resource on $node: $description"
    if [ "$code" = "${CRM_alert_target_rc:-0}" ] && [ "${CRM_alert_status:-0}" = 0 ]; then
        severity=info
    fi
    ;;
*)
    summary="${CRM_alert_attribute_name:-$CRM_alert_kind} of $node is now ${CRM_alert_attribute_value:-$description}"
    severity=info
    ;;
esac
case $CRM_alert_kind:$code in
quorum:[!0]* | blocked:[!0]* | fencing:[!0]* | lapse:2 | incident:2) severity=critical ;;
incident:0) [ "${CRM_alert_task:-}" != drill ] || severity=info ;;
esac
[ -z "${CRM_alert_detail:-}" ] || severity=info
summary=$(printf '%s' "${CRM_alert_cluster:+cluster $CRM_alert_cluster: }$summary" | tr '\000-\037\177' ' ')

case ${level:-warning}:$severity in
info:* | warning:warning | warning:critical | critical:critical) ;;
warning:* | critical:*) exit 0 ;;
*) fail "level is '$level'; expected info, warning or critical" ;;
esac
