#!/bin/sh
# Copies what pg_upgrade runs of an installed PostgreSQL into a folder, with the libraries that it asks
# for and that are not in the list of those that the system has.
set -eu
version=$1 system_libraries=$2 target=$3
programs=/usr/lib/postgresql/$version/bin

# The notice that a file's package asks for, and its version where scanners look for it.
note_package_of() {
    package=$(dpkg-query --search "$1" | cut -d : -f 1)
    mkdir -p "$target/usr/share/doc/$package" "$target/var/lib/dpkg/status.d"
    cp -L "/usr/share/doc/$package/copyright" "$target/usr/share/doc/$package/"
    dpkg-query --status "$package" > "$target/var/lib/dpkg/status.d/$package"
}

# An empty folder of modules: there is none that the upgrade would load, but the server looks for it.
mkdir -p "$target$programs" "$target/usr/lib/postgresql/$version/lib" "$target/usr/share/postgresql/$version"
for program in postgres pg_controldata pg_ctl pg_resetwal; do
    cp -a "$programs/$program" "$target$programs/"
done
cp -a "/usr/share/postgresql/$version/timezonesets" "$target/usr/share/postgresql/$version/"
cp -a /usr/share/zoneinfo "$target/usr/share/"
note_package_of "$programs/postgres"
note_package_of /usr/share/zoneinfo/zone.tab

ldd "$target$programs"/* | awk '$2 == "=>" && $3 ~ "^/" { print $3 }' | sort -u | while read -r library; do
    if ! grep -qxF "$(basename "$library")" "$system_libraries"; then
        folder=$target$(dirname "$(readlink -f "$library")")
        mkdir -p "$folder"
        cp -L "$library" "$folder/"
        note_package_of "$(readlink -f "$library")"
    fi
done
