# Makes sure that programs and files exist. As root, with apt, it installs the packages of those that are
# missing. Otherwise it names the packages on stderr and exits with 1.
# usage: packages.sh WHO FILE:PACKAGE...      FILE is a command or an absolute path; WHO needs them
# shellcheck shell=sh
who=$1
shift

missing() { # FILE:PACKAGE...
    for need in "$@"; do
        file=${need%%:*}
        case $file in
        /*) [ -e "$file" ] ;;
        *) PATH=$PATH:/usr/sbin:/sbin command -v "$file" >/dev/null ;;
        esac || echo "${need#*:}"
    done | sort -u
}

install() { # PACKAGE...
    # RUNLEVEL=1 keeps what is installed from starting services of its own on this machine.
    RUNLEVEL=1 DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "$@"
}

# shellcheck disable=SC2046
set -- $(missing "$@")
[ $# -gt 0 ] || exit 0
if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    echo "$who needs packages that are not installed; as root: apt-get install $*" >&2
    exit 1
fi
echo "$who needs packages that are not installed; installing $*"
if ! log=$({ install "$@" || { apt-get update -q && install "$@"; }; } 2>&1 </dev/null); then
    printf '%s\n' "$log" | tail -n 5 >&2
    echo "could not install $*" >&2
    exit 1
fi
