#!/bin/sh
# Makes the .debs and .rpms from a distribution with a runtime: system-packages.sh DISTRIBUTION VERSION OUTPUT
# quorate installs beside Pacemaker and crmsh. quorate-pacemaker takes their commands' paths.
set -eu
dist=$1 version=$2 out=$3
work=${dist%/*}
here=${0%/*}/src/package
home=/usr/lib/quorate
# Whoever builds the packages answers for them.
builder="$(git config user.name || id -un) <$(git config user.email || echo "$(id -un)@$(uname -n)")>"
maintainer=${QUORATE_MAINTAINER:-$builder}
# The versions whose commands are provided.
pacemaker=2.1.7 corosync=3.1.7 crmsh=4.4.1

summary() { # PACKAGE
    case $1 in
    quorate) echo "cluster resource manager" ;;
    *) echo "Pacemaker's and crmsh's commands for a Quorate cluster" ;;
    esac
}

description() { # PACKAGE
    case $1 in
    quorate) printf '%s\n' "Keeps services running on a small cluster, and keeps two machines from owning" \
        "the same data. It runs OCF agents and has a crm shell." ;;
    *) printf '%s\n' "Puts crm, crm_mon, cibadmin and the like at their usual paths, where pcs and" \
        "monitoring programs call them. It replaces Pacemaker, Corosync and crmsh." ;;
    esac
}

link() { # TREE TARGET PATH
    mkdir -p "$1${3%/*}"
    ln -sr "$1$2" "$1$3"
}

documents() { # TREE PACKAGE
    mkdir -p "$1/usr/share/doc/$2"
    cp "$dist/share/notices/README" "$1/usr/share/doc/$2/copyright"
    echo "They are in $home/share/notices; see also /usr/share/common-licenses/Apache-2.0 and GPL-2." \
        >>"$1/usr/share/doc/$2/copyright"
    printf '%s (%s) unstable; urgency=medium\n\n  * Version %s.\n\n -- %s  %s\n' "$2" "$version" "$version" \
        "$maintainer" "$(date -R)" | gzip -9n >"$1/usr/share/doc/$2/changelog.gz"
}

main_tree() { # TREE
    mkdir -p "$1/usr/lib"
    cp -a "$dist" "$1$home"
    # Package managers replace a file and never write into it, so it needs no twin.
    rm -r "$1$home"/lib/*/twins "$1$home/init" "$1$home/share/man" "$1$home/share/bash-completion"
    grep -rlZ /opt/quorate "$1$home/config-examples" | xargs -0 sed -i "s|/opt/quorate|$home|g"
    install "$here/package-hook" "$1$home/lib"
    link "$1" $home/bin/crm /usr/bin/crm
    link "$1" $home/bin/crm /usr/bin/quorate
    link "$1" $home/bin/quorated /usr/sbin/quorated
    install -Dm644 "$dist/init/default" "$1/etc/default/quorate"
    install -Dm644 "$dist/init/firewalld.xml" "$1/usr/lib/firewalld/services/quorate.xml"
    install -Dm644 "$dist/init/firewalld-api.xml" "$1/usr/lib/firewalld/services/quorate-api.xml"
    mkdir -p "$1/usr/lib/systemd/system"
    # The unit is enabled before the machine is in a cluster.
    sed "1d; s|/opt/quorate|$home|; /^StartLimit/i ConditionPathExists=/etc/quorate/quorated.conf" \
        "$dist/init/quorated.service" >"$1/usr/lib/systemd/system/quorated.service"
    # crmsh has the names crm.8.gz and completions/crm.
    for name in crm.bash quorate; do
        install -Dm644 "$dist/share/bash-completion/completions/crm" "$1/usr/share/bash-completion/completions/$name"
    done
    for page in "$dist"/share/man/*/*; do
        place=$1/usr/share/man/${page#"$dist"/share/man/}
        [ "${place##*/}" != crm.8 ] || place=${place}quorate
        mkdir -p "${place%/*}"
        case $page in
        */quorated.8) cat "$page" ;;
        *) sed "s|/opt/quorate|$home|g" "$page" ;;
        esac | gzip -9n >"$place.gz"
    done
    link "$1" /usr/share/man/man8/crm.8quorate.gz /usr/share/man/man8/quorate.8.gz
    documents "$1" quorate
    link "$1" $home/docs /usr/share/doc/quorate/docs
    link "$1" $home/html /usr/share/doc/quorate/html
    link "$1" $home/config-examples /usr/share/doc/quorate/config-examples
}

commands_tree() { # TREE
    link "$1" $home/bin/crm /usr/sbin/crm
    for place in $("$dist/bin/link-pacemaker-commands" --list); do
        link "$1" "$home/lib/helpers/${place##*/}" "$place"
    done
    documents "$1" quorate-pacemaker
}

script() { # FILE LINE
    printf '#!/bin/sh\nset -e\n%s\n' "$2" >"$1"
    chmod 755 "$1"
}

# The scripts' own variables are not expanded here.
# shellcheck disable=SC2016
deb() { # PACKAGE ARCHITECTURE FIELD...
    package=$1 architecture=$2
    shift 2
    tree=$work/deb/$package
    mkdir -p "$work/deb"
    cp -al "$work/tree/$package" "$tree"
    mkdir "$tree/DEBIAN"
    if [ "$package" = quorate ]; then
        mkdir -p "$tree/lib"
        mv "$tree/usr/lib/systemd" "$tree/lib"
        install -Dm644 "$here/lintian-overrides" "$tree/usr/share/lintian/overrides/quorate"
        echo /etc/default/quorate >"$tree/DEBIAN/conffiles"
        install "$here/before-upgrade" "$tree/DEBIAN/preinst"
        script "$tree/DEBIAN/postinst" 'case $1:${2:-} in configure:) did=installed ;; *) did=upgraded ;; esac
[ "$1" != configure ] || '$home'/lib/package-hook $did'
        script "$tree/DEBIAN/prerm" '[ "$1" != remove ] || '$home'/lib/package-hook removing'
        # The keys are in these folders. A unit of the operator's own starts another installation from them.
        script "$tree/DEBIAN/postrm" '[ "$1" != purge ] || [ -f /etc/systemd/system/quorated.service ] ||
    rm -rf /etc/quorate /var/lib/quorate /var/log/quorate'
    else
        script "$tree/DEBIAN/postinst" "$link_rest"
        script "$tree/DEBIAN/prerm" '[ "$1" != remove ] || '$home'/bin/link-pacemaker-commands --undo'
    fi
    {
        printf '%s\n' "Package: $package" "Version: $version" "Architecture: $architecture" "Maintainer: $maintainer" \
            "Installed-Size: $(du -sk "$tree" | cut -f1)" "Section: admin" "Priority: optional" "$@" \
            "Description: $(summary "$package")"
        description "$package" | sed 's/^/ /'
    } >"$tree/DEBIAN/control"
    (cd "$tree" && find . -type f ! -path './DEBIAN/*' ! -path './etc/*' -printf '%P\0' | xargs -0 md5sum >DEBIAN/md5sums)
    dpkg-deb --root-owner-group -Zxz -z4 --build "$tree" "$out" >/dev/null
}

# shellcheck disable=SC2016
rpm() { # PACKAGE ARCHITECTURE FIELD...
    package=$1 architecture=$2
    shift 2
    tree=$work/tree/$package
    {
        printf '%s\n' "Name: $package" "Version: $version" "Release: 1" "BuildArch: $architecture" "AutoReqProv: no" \
            "License: see /usr/share/doc/$package/copyright" "Packager: $maintainer" \
            "Group: Productivity/Clustering/HA" \
            "Summary: $(summary "$package" | sed 's/./\U&/')" "$@" %description
        description "$package"
        if [ "$package" = quorate ]; then
            echo %pre && sed 1d "$here/before-upgrade"
            printf '%s\n' %post 'if [ "$1" = 1 ]; then did=installed; else did=upgraded; fi' "$home/lib/package-hook \$did" \
                %preun '[ "$1" != 0 ] || '$home'/lib/package-hook removing' \
                %files $home '%config(noreplace) /etc/default/quorate'
        else
            printf '%s\n' %post "$link_rest" %preun '[ "$1" != 0 ] || '$home'/bin/link-pacemaker-commands --undo' %files
        fi
        echo "%dir /usr/share/doc/$package"
        find "$tree/usr" ! -type d ! -path "$tree$home/*" -printf '/usr/%P\n'
        printf '%s\n' %changelog "* $(LC_ALL=C date '+%a %b %d %Y') $maintainer - $version-1" "- Version $version."
    } >"$work/$package.spec"
    # The start-up caches record the jars' sizes and times, so nothing may touch the files.
    rpmbuild -bb --quiet --buildroot "$tree" --define "_topdir $work/rpm" --define "_rpmdir $out" \
        --define '_rpmfilename %%{NAME}-%%{VERSION}-%%{RELEASE}.%%{ARCH}.rpm' --define '__spec_install_pre :' \
        --define '__os_install_post :' --define '_build_id_links none' --define 'clamp_mtime_to_source_date_epoch 0' \
        --define '_binary_payload w6.gzdio' "$work/$package.spec"
}

# pcs also reads the nodes' names from a file, which needs a running daemon.
link_rest="$home/bin/link-pacemaker-commands 2>/dev/null ||
    echo 'for pcs, once this node is in a cluster: $home/bin/link-pacemaker-commands'"

main_tree "$work/tree/quorate"
commands_tree "$work/tree/quorate-pacemaker"
deb quorate "$(dpkg --print-architecture)" "Depends: libc6 (>= 2.17), perl, iproute2" \
    "Recommends: resource-agents" "Suggests: fence-agents"
deb quorate-pacemaker all "Depends: quorate (= $version)" \
    "Conflicts: pacemaker, pacemaker-cli-utils, pacemaker-remote, corosync, crmsh" \
    "Provides: pacemaker (= $pacemaker), pacemaker-cli-utils (= $pacemaker), corosync (= $corosync), crmsh (= $crmsh)"
# Red Hat packs Perl's own modules one by one, and SUSE has another name for iproute.
modules=$({ grep -rlIE '^#!.*perl' "$dist/bin" "$dist/lib" && find "$dist/lib" -name '*.pm'; } |
    xargs sed -nE 's/^ *(use|require) ([A-Za-z][A-Za-z0-9:]*)[ ;(].*/\2/p' | sort -u |
    grep -vxF "$(find "$dist/lib" -name '*.pm' -exec basename {} .pm \;)" | sed 's/.*/perl(&)/' | paste -sd,)
rpm quorate "$(uname -m)" "Requires: glibc >= 2.17, /usr/bin/perl, $modules, (iproute or iproute2), util-linux" \
    "Requires(post): /usr/sbin/groupadd" "Recommends: resource-agents"
# Red Hat's pcs asks these for the daemons' metadata, and requires pcmk-cluster-manager.
for place in "$dist"/lib/helpers/pacemaker-*d; do
    [ "${place##*/}" != pacemaker-command ] || continue
    link "$work/tree/quorate-pacemaker" "$home/lib/helpers/${place##*/}" "/usr/libexec/pacemaker/${place##*/}"
done
rpm quorate-pacemaker noarch "Requires: quorate = $version" \
    "Conflicts: pacemaker, pacemaker-cli, pacemaker-remote, corosync, crmsh" \
    "Provides: pacemaker = $pacemaker, pacemaker-cli = $pacemaker, pcmk-cluster-manager = $pacemaker" \
    "Provides: corosync = $corosync, crmsh = $crmsh"
