# Gives a node in namespaces its own copies of the folders that an installation writes to.
# shellcheck shell=sh
set -e
mkdir -p /run/layer/upper /run/layer/work
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/layer/upper,workdir=/run/layer/work /etc
for folder in /var/lib /var/log "$@"; do
    mount -t tmpfs own "$folder"
done
