#!/bin/sh
# Collects the licences and notices of what a distribution bundles: notices.sh JARS-FOLDER OUTPUT-FOLDER
# It fails for a jar that packaging/src/package/libraries does not list.
set -eu
known=${0%/*}/src/package/libraries
mkdir -p "$2"
{
    echo "Quorate's own code has no licence yet. It bundles the following. The folders beside this file have the"
    echo "licence texts and notices that come with each library."
    echo
    echo "Java runtime: OpenJDK, GPL-2.0 with the Classpath Exception, https://openjdk.org; see runtime/"
} >"$2/README"
cp -RL "$1/runtime/legal" "$2/runtime"
for jar in "$1"/*.jar; do
    name=$(basename "$jar" .jar)
    line=$(awk -v name="$name" 'index(name, $1) == 1 { print $2, $3 }' "$known")
    case $line in
    '')
        echo "notices: add the licence of $name to $known" >&2
        exit 1
        ;;
    Quorate*) continue ;;
    esac
    echo "$name: $line" >>"$2/README"
    # 11 says that the jar has no such file.
    unzip -qq -C -j -o "$jar" '*LICENSE*' '*NOTICE*' -x '*.class' -d "$2/$name" 2>/dev/null || [ $? -eq 11 ]
    rmdir --ignore-fail-on-non-empty "$2/$name" 2>/dev/null || :
done
