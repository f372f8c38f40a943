#!/bin/sh
# Collects the licences and notices of what a distribution bundles: notices.sh JARS-FOLDER OUTPUT-FOLDER JDK
# It fails for a jar that packaging/src/package/libraries does not list, and for one that is left without a licence.
set -eu
known=${0%/*}/src/package/libraries
mkdir -p "$2"
{
    echo "Quorate's own code has no licence yet. It bundles the following. The folders beside this file have the"
    echo "licence texts and notices that come with each library."
    echo
    echo "Java runtime: OpenJDK, GPL-2.0 with the Classpath Exception, https://openjdk.org; see runtime/"
    echo "The manual's web site: the theme of MkDocs (BSD-2-Clause) with Bootstrap, jQuery and Lunr (MIT), and"
    echo "Font Awesome (OFL-1.1 and MIT); see site/"
} >"$2/README"
mkdir -p "$2/site"
for package in mkdocs libjs-bootstrap4 libjs-jquery libjs-lunr fonts-font-awesome; do
    cp "/usr/share/doc/$package/copyright" "$2/site/$package"
done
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
    [ -z "$(ls -A "$2/$name" 2>/dev/null)" ] || continue
    # These jars bring no text. The JDK has JLine's, and SLF4J has the MIT licence.
    mkdir -p "$2/$name"
    holders=$(awk -v name="$name" 'index(name, $1) == 1 { $1 = $2 = $3 = ""; sub(/^ +/, ""); print }' "$known")
    case $name:$line:$holders in
    jline-*) sed '1,/<pre>/d; /<\/pre>/,$d' "$3/legal/jdk.internal.le/jline.md" ;;
    *:MIT\ *:[0-9]*)
        printf 'Copyright (c) %s\n\n' "$holders"
        unzip -p "$1"/slf4j-api-*.jar META-INF/LICENSE.txt | sed -n '/^Permission/,$p'
        ;;
    esac >"$2/$name/LICENSE"
    if ! grep -q WARRANT "$2/$name/LICENSE"; then
        echo "notices: $name has no licence text" >&2
        exit 1
    fi
done
