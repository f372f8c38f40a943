#!/bin/sh
# Signs the packages in a folder, and lays out repositories for apt and dnf in it: publish.sh FOLDER KEY LAYOUT
# KEY names a secret key of gpg, or is empty. LAYOUT is "repositories", or empty.
set -eu
cd "$1"
key=$2 layout=$3

sign() { # OPTION OUTPUT FILE
    [ -z "$key" ] || gpg --quiet --yes --armor --local-user "$key" --output "$2" "$1" "$3"
}

if [ -n "$key" ]; then
    gpg --quiet --armor --export "$key" >quorate.asc
    rpmsign --define "_gpg_name $key" --define "__gpg $(command -v gpg)" --addsign ./*.rpm >/dev/null
fi
# A .deb has no signature of its own. The list of sums has one, and so has the repository's index.
sha256sum -- *.deb *.rpm *.tar.gz >SHA256SUMS
sign --detach-sign SHA256SUMS.asc SHA256SUMS

if [ -n "$layout" ]; then
    rm -rf apt dnf
    mkdir apt dnf
    ln ./*.deb apt
    ln ./*.rpm dnf
    (cd apt && apt-ftparchive packages . >Packages && index=$(apt-ftparchive release .) && echo "$index" >Release)
    sign --clearsign apt/InRelease apt/Release
    createrepo_c --quiet dnf
    sign --detach-sign dnf/repodata/repomd.xml.asc dnf/repodata/repomd.xml
fi
