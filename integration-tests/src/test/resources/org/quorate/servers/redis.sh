# config-examples/redis in the lab.
# shellcheck shell=sh
# shellcheck disable=SC2154  # site.sh sets them
export REDISCLI_AUTH=SECRET

boot() {
    own_folders
    trace "eval \"return 'answer ' .. string.match(redis.call('info', 'replication'), 'role:%a+')\" 0" master \
        sh -c 'exec redis-cli 2>&1'
}

install_package() { install -d -o redis /var/lib/redis /var/log/redis; }

write() {
    STATEMENT="eval \"redis.call('sadd', 'written', ROW); return 'written by redis'\" 0" \
        exec perl -e "$1" 1000 redis-cli -h "$address"
}

rows() { redis-cli -e -h "$address" smembers written; }

is_whole() {
    redis-cli info replication | grep -q 'role:master\|master_link_status:up' &&
        [ "$(redis-cli sismember written "$1")" = 1 ] && crm_attribute -p db-server -G -q
}

kill_server() { pkill -KILL -x redis-server; }
