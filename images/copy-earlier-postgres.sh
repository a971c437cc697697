#!/bin/sh
# Copies the parts of an installed PostgreSQL that pg_upgrade runs into a folder, with the shared
# libraries that they need and the base image lacks.
set -eu
version=$1 system_libraries=$2 target=$3
programs=/usr/lib/postgresql/$version/bin

# Copies the copyright file of the package that owns $1, and records its version for image scanners.
note_package_of() {
    package=$(dpkg-query --search "$1" | cut -d : -f 1)
    mkdir -p "$target/usr/share/doc/$package" "$target/var/lib/dpkg/status.d"
    cp -L "/usr/share/doc/$package/copyright" "$target/usr/share/doc/$package/"
    dpkg-query --status "$package" > "$target/var/lib/dpkg/status.d/$package"
}

# The lib folder stays empty: the upgrade loads no modules, but the server requires the folder.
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
