# Replaces the calling shell with a Java program of this distribution. Sourced by bin/crm and bin/quorated,
# which set `here` to their folder. The common path does not fork, because any delay slows every `crm`
# command.
# shellcheck shell=sh disable=SC2034

# Sets `home`, the distribution's absolute path.
find_home() {
    case $here in
    /*) ;;
    *) here=$PWD/$here ;;
    esac
    case $here in
    */../* | */..) home=$(cd "$here/.." && pwd) ;;
    */.) home=${here%/.}/.. ;;
    *) home=${here%/*} ;;
    esac
}

# Sets `jdk`. If that same JDK built a start-up cache, sets `cache` to the flag that selects it.
# $1 is the program's name.
find_runtime() {
    cache=
    build=
    [ -r "$home/lib/build" ] && IFS= read -r build <"$home/lib/build"
    if [ -r "$home/lib/java-home" ] && [ ! -d "$home/lib/$build/runtime" ]; then
        IFS= read -r built_with <"$home/lib/java-home"
    elif [ -d "$home/lib/kept/$build" ]; then
        built_with=$home/lib/kept/$build # see package-hook
    else
        built_with=$home/lib/$build/runtime
    fi
    if [ -n "${QUORATE_JAVA_HOME:-}" ] || [ ! -x "$built_with/bin/java" ]; then
        # shellcheck source-path=SCRIPTDIR source=jdk.sh
        . "$home/lib/jdk.sh"
        if ! find_jdk; then
            explain_missing_jdk
            exit 1
        fi
    else
        jdk=$built_with
    fi
    if [ "$jdk" = "$built_with" ] && [ -r "$home/lib/$build/$1.aot" ]; then
        cache=-XX:AOTCache=$home/lib/$build/$1.aot
    fi
}

# Java decodes arguments, variables and file names with the locale's character set. It loses non-ASCII
# characters under C (usual with cron and ssh) and under a locale that is not installed. So it gets a locale
# that always has them. Sets `ascii` to a JVM flag if the user asked for plain output.
find_characters() {
    ascii=
    case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
    C | POSIX) ascii=-Dquorate.ascii=true ;;
    *[Uu][Tt][Ff]*) ;;
    *) return ;;
    esac
    LC_ALL=C.UTF-8
    export LC_ALL
}

# Sets `class_path` from the list of jars written at build time. $1 is the program's name.
find_class_path() {
    class_path=
    while IFS= read -r jar; do
        class_path=$class_path${class_path:+:}$home/lib/$jar
    done <"$home/lib/$1.jars"
}
