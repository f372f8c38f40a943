#!/bin/sh
# Assembles the distribution from the jars in a class path: assemble.sh ROOT CLASSPATH-FILE [FOLDER [RUNTIME]]
# The output is target/quorate, or FOLDER. RUNTIME is a Java runtime to include. A FOLDER without one gets no
# start-up caches, because they cost tests more time than they save.
# Jars and caches go in a folder unique to this build. A running program has them open, and would crash if a
# new version were copied over them.
# The new tree is built beside the old one and swapped in, so that a running daemon keeps its files.
set -eu
root=$(cd "$1" && pwd -P)
class_path_file=$(realpath -- "$2")
dist=${3:-$root/target/quorate}
new=$dist.new

# shellcheck source=packaging/src/dist/lib/jdk.sh
. "$root/packaging/src/dist/lib/jdk.sh"
find_jdk || {
    explain_missing_jdk
    exit 1
}

# Gives each jar and start-up cache a hard link. cp -a replaces such a file instead of overwriting it under a
# running program. Even the same build can then be copied over itself.
give_second_names() { # DISTRIBUTION
    if cp -al "$1/lib/$build" "$1/lib/$build.twins"; then
        mv "$1/lib/$build.twins" "$1/lib/$build/twins"
    else
        rm -rf "$1/lib/$build.twins"
        echo "assemble: no hard links here: this build must not be copied over itself while it runs" >&2
    fi
}

# Copies a folder's contents if the folder exists, because some parts are optional.
copy_tree() { # FROM TO
    [ -d "$1" ] || return 0
    mkdir -p "$2"
    cp -Rp "$1/." "$2"
}

# Training takes half a minute, so target/quorate stays if it is of the same JDK, jars and files.
made_from=$(
    echo "$jdk"
    cd "$root"
    tr ':' '\n' <"$class_path_file" | xargs -d '\n' cksum "$jdk/release"
    find README.md CHANGELOG.md docs config-examples packaging/assemble.sh packaging/man.awk packaging/src resource-agents/ocf \
        resource-agents/helpers resource-agents/alerts crm-core/src/main/guardian ! -type d -printf '%p %m %s %T@\n' | sort
)
if [ $# -eq 2 ] && [ -e "$dist/.built" ] && [ "$(cat "$dist/.built")" = "$made_from" ]; then
    touch "$dist/.built"
    exit 0
fi

rm -rf "$new" "$dist.old"
build=$(date -u +%Y%m%d-%H%M%S)-$$
mkdir -p "$new/lib/$build"
echo "$build" >"$new/lib/build"
copy_tree "$root/packaging/src/dist" "$new"
chmod 755 "$new"/bin/*

# Copy the jars, and list those that each program needs. The shell talks to the daemon through its socket, so
# Ratis and the logging back end stay off its class path.
tr ':' '\n' <"$class_path_file" | while IFS= read -r jar; do
    [ -n "$jar" ] || continue
    name=${jar##*/}
    cp -p "$jar" "$new/lib/$build/$name"
    case $name in
    ratis-* | log4j-* | httpcore5-*) programs=quorated ;;
    crmsh-* | jline-* | commons-*) programs=crm ;;
    *) programs='quorated crm' ;;
    esac
    for program in $programs; do
        echo "$build/$name" >>"$new/lib/$program.jars"
    done
done

copy_tree "$root/resource-agents/ocf/quorate" "$new/lib/ocf/resource.d/quorate"
copy_tree "$root/resource-agents/helpers" "$new/lib/helpers"
copy_tree "$root/resource-agents/alerts" "$new/lib/alerts"
copy_tree "$root/crm-core/src/main/guardian" "$new/lib/guardian"
copy_tree "$root/config-examples" "$new/config-examples"
copy_tree "$root/docs" "$new/docs"
cp -p "$root/README.md" "$root/CHANGELOG.md" "$new"
for page in "$root"/docs/man/*.md "$root"/docs/man/agents/*.md; do
    name=$(sed -n '1s/^# \([^(]*\)(\([0-9]\)).*/\1.\2/p' "$page")
    mkdir -p "$new/share/man/man${name##*.}"
    awk -f "$root/packaging/man.awk" "$page" >"$new/share/man/man${name##*.}/$name"
done
if [ $# -eq 4 ]; then
    copy_tree "$4" "$new/lib/$build/runtime"
else
    echo "$jdk" >"$new/lib/java-home"
fi

[ ! -e "$dist" ] || mv "$dist" "$dist.old"
mv "$new" "$dist"
rm -rf "$dist.old"
if [ $# -eq 3 ]; then
    give_second_names "$dist"
    exit 0
fi

# Builds a program's cache of loaded and linked classes (JEP 483, 514). The training run uses the launcher, so
# that its flags match those of later runs. A failure is reported but not fatal: the program only runs slower.
train() { # PROGRAM ARGUMENTS...
    program=$1
    shift
    tries=0
    while [ ! -s "$dist/lib/$build/$program.aot" ] && [ $tries -lt 3 ]; do # training may time out on a busy machine
        QUORATE_JAVA_OPTS="-XX:AOTCacheOutput=$dist/lib/$build/$program.aot" \
            timeout -k 5 180 "$dist/bin/$program" "$@" >"$root/target/train-$program.log" 2>&1 || :
        tries=$((tries + 1))
    done
    if [ ! -s "$dist/lib/$build/$program.aot" ]; then
        echo "assemble: no start-up cache for $program; why: $root/target/train-$program.log" >&2
    fi
}

# The shell is trained on a live one-node cluster on loopback; failing that, without a cluster.
# The decision code is trained on a three-node CIB file with most kinds of objects.
train_shell() {
    work=$(mktemp -d) # short, because a socket path is limited to 107 characters
    daemon=
    if "$dist/bin/quorated" setup --cluster training --insecure --port $((20000 + $$ % 12000 * 2)) --out "$work" --run "$work/run" \
        --log "$work/log" t=127.0.0.1 >"$work/said" 2>&1; then
        "$dist/bin/quorated" run --settings "$work/t/quorated.conf" >"$work/said" 2>&1 </dev/null &
        daemon=$!
        tries=0
        while [ ! -S "$work/run/quorate.sock" ] && kill -0 "$daemon" 2>/dev/null && [ $tries -lt 200 ]; do # 20 s
            sleep 0.1
            tries=$((tries + 1))
        done
    fi
    train crm --settings "$work/t/quorated.conf" <<END
help
status
node list
configure
primitive trained ocf:quorate:Dummy params state=$work/trained meta migration-threshold=3 op monitor interval=10s
primitive taught ocf:quorate:Dummy op monitor interval=10s
group course trained taught
verify
show
commit
up
resource list
resource status
resource why trained
cluster status
status
cluster wait
status
resource list
configure show
simulate --input $root/packaging/src/train/cluster.xml --save $work/settled.xml
simulate --input $work/settled.xml
simulate --input $work/settled.xml --scores
simulate --input $work/settled.xml --node-lost n1 --save $work/lost.xml
simulate --input $work/lost.xml --node-up n1
simulate --input $work/settled.xml --node-down n2
simulate --input $work/settled.xml --node-standby n1
simulate --input $work/settled.xml --resource-failed server
END
    if [ -n "$daemon" ]; then
        kill "$daemon" 2>/dev/null || :
        wait "$daemon" || :
    fi
    rm -rf "$work"
}

has_class() { # JAR-PREFIX CLASS-FILE
    "$jdk/bin/jar" tf "$dist/lib/$build/$1"*.jar "$2" 2>/dev/null | grep -q .
}
if has_class crm-core- org/quorate/daemon/Quorated.class; then train quorated --train "$root/target/training" </dev/null; fi
if has_class crmsh- org/quorate/crmsh/terminal/Crm.class; then train_shell; fi
give_second_names "$dist"
printf '%s\n' "$made_from" >"$dist/.built"
