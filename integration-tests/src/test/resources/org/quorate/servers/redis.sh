# config-examples/redis in the lab.
# shellcheck shell=sh
# shellcheck disable=SC2034,SC2154  # shared with site.sh
export REDISCLI_AUTH=SECRET
data=/var/lib/redis program=redis-server

boot() {
    own_folders
    # A server that needs a million replicas takes no writes in either role.
    trace 'config get min-replicas-to-write' '"[01]"' sh -c 'redis-cli --csv 2>&1 | sed -u "s/^/answer /"'
}

install_package() { install -d -o redis /var/lib/redis /var/log/redis; }

write() {
    STATEMENT="eval \"redis.call('sadd', 'written', ROW); return 'written by redis'\" 0" \
        exec perl -e "$1" 1000 redis-cli -h "$address"
}

rows() { redis-cli -e -h "$address" smembers written; }

is_whole() { is_shared && [ "$(redis-cli sismember written "$1")" = 1 ]; }
kill_server() { pkill -KILL -x redis-server; }
write_unacknowledged() { printf '%s\n' 'config set min-replicas-to-write 0' 'sadd written -1' | redis-cli; }
was_rewound() { [ "$(redis-cli sismember written -1)" = 0 ]; }
write_stray() { redis-cli config set replica-read-only no && redis-cli srem written 1; }
install_anew() { rm -rf "$data" && install_package; }
refuse_agent() { sed -i 's/^requirepass SECRET/requirepass pine/' /etc/redis/redis.conf; }
admit_agent() { sed -i 's/^requirepass pine/requirepass SECRET/' /etc/redis/redis.conf; }
