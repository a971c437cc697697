"""Implements `make sbom`, `make audit` and `make images-twice`.

Exits with 1 if a check finds a problem, and with 2 if it cannot reach a verdict.
"""

import argparse
import importlib.metadata
import shutil
import sys
from datetime import date, timedelta
from pathlib import Path
from typing import Final

from bitebyte_cluster.commands import ClusterError
from bitebyte_supply import audit, images
from bitebyte_supply.inventory import read_image, read_parts
from bitebyte_supply.locks import read_locks
from bitebyte_supply.model import AUDITABLE, PURL_TYPES, Package, SupplyError
from bitebyte_supply.sbom import build_sbom

REPOSITORY: Final = Path(__file__).resolve().parents[3]
AGE_DAYS_MAX: Final = 14
"""The maximum age of the advisories. They appear weekly, and the second week covers holidays."""


def write_sboms(options: argparse.Namespace) -> bool:
    folder = REPOSITORY / "build" / "sbom"
    parts = read_parts(REPOSITORY) | (_read_images(options.tag) if options.tag else {})
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    for part, packages in parts.items():
        file = folder / f"{part}.cdx.json"
        version = importlib.metadata.version("bitebyte")
        file.write_text(build_sbom(f"bitebyte-{part}", version, packages))
        print(f"{file.relative_to(REPOSITORY)}: {len(packages)} packages")
    return True


def find_vulnerabilities(options: argparse.Namespace) -> bool:
    places = read_parts(REPOSITORY)
    places |= _read_images(options.tag) if "Debian" in options.ecosystems else {}
    for file, locked in read_locks(REPOSITORY).items():
        places[file] = {one.package for one in locked}
    purls = {place: {one.purl for one in packages} for place, packages in places.items()}
    packages = {one.purl: one for found in places.values() for one in found}
    chosen = {one for one in packages.values() if one.ecosystem in options.ecosystems}
    since = date.today() - timedelta(days=options.age_days)
    for ecosystem in sorted({audit.ecosystem_of(one) for one in chosen}):
        day = audit.require_advisories(options.advisories, ecosystem, since)
        count = sum(audit.ecosystem_of(one) == ecosystem for one in chosen)
        print(f"{ecosystem}: {count} packages, advisories until {day}")
    findings = audit.scan(options.scanner, options.advisories, chosen)
    for package, advisory, summary in findings:
        where = ", ".join(place for place in places if package.purl in purls[place])
        print(f"{advisory} {package.name} {package.version} ({where}) {summary}")
    left_out = ", ".join(one for one in PURL_TYPES if one not in options.ecosystems)
    print(f"{len(findings)} known vulnerabilities" + (left_out and f"; NOT LOOKED AT: {left_out}"))
    return not findings


def build_twice(options: argparse.Namespace) -> bool:
    folder, tag = REPOSITORY / "build" / "images-twice", "twice"
    first, second = (
        images.build_anew(REPOSITORY, folder / name, options.base_image, tag) for name in "12"
    )
    are_same = True
    for image in (images.image_name(target, tag) for target in images.TARGETS):
        ids = {images.image_id(image, store) for store in (first, second)}
        print(f"{image}: {'the same' if len(ids) == 1 else 'DIFFERENT'}, {', '.join(sorted(ids))}")
        if len(ids) > 1:
            are_same = False
            with images.mounted(image, first) as one, images.mounted(image, second) as other:
                names = images.differing_files(one, other)
            print(*names or ["no file: its settings, or what a later layer hides"], sep="\n")
    return are_same


def _read_images(tag: str) -> dict[str, set[Package]]:
    found: dict[str, set[Package]] = {}
    for target in images.TARGETS:
        with images.mounted(images.image_name(target, tag)) as root:
            found[f"image-{target}"] = read_image(root, REPOSITORY)
    return found


def main() -> int:
    parser = argparse.ArgumentParser(prog="bitebyte_supply", description=__doc__)
    commands = parser.add_subparsers(required=True)
    command = commands.add_parser("sbom")
    command.set_defaults(run=write_sboms)
    command.add_argument("--tag", help="of images to describe, too")
    command = commands.add_parser("audit")
    command.set_defaults(run=find_vulnerabilities)
    command.add_argument("--advisories", type=Path, required=True)
    command.add_argument("--scanner", type=Path, required=True)
    command.add_argument("--tag", required=True, help="of the images whose Debian is looked at")
    command.add_argument("--ecosystems", nargs="+", choices=AUDITABLE, default=AUDITABLE)
    command.add_argument("--age-days", type=int, default=AGE_DAYS_MAX)
    command = commands.add_parser("images-twice")
    command.set_defaults(run=build_twice)
    command.add_argument("--base-image", required=True)
    options = parser.parse_args()
    try:
        return 0 if options.run(options) else 1
    except (SupplyError, ClusterError) as error:
        print(error, file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
