# Gives a node an agent that fails and prints its parameters, and an alert that keeps all that it is told.
# shellcheck shell=sh
[ ! -e /run/told ] || exit 0
mount -t tmpfs agents /usr/lib/ocf/resource.d
mkdir /usr/lib/ocf/resource.d/site
cat >/usr/lib/ocf/resource.d/site/Talkative <<'END'
#!/bin/sh
case $1 in
meta-data)
    echo '<resource-agent name="Talkative"><parameters><parameter name="password"/><parameter name="opts"/>'
    echo '</parameters><actions/></resource-agent>'
    ;;
monitor) exit 7 ;;
start)
    env | tee /dev/stderr
    echo "ocf-exit-reason:login with $OCF_RESKEY_password failed, also with $OCF_RESKEY_opts" >&2
    exit 1
    ;;
esac
END
printf '#!/bin/sh\nenv >>/run/told\n' >/run/tell
chmod +x /usr/lib/ocf/resource.d/site/Talkative /run/tell
install -m 666 /dev/null /run/told
