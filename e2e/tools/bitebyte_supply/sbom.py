"""Writes a software bill of materials (SBOM) in CycloneDX format."""

import json

from bitebyte_supply.model import Package


def build_sbom(name: str, version: str, packages: set[Package]) -> str:
    """Returns a reproducible SBOM, which contains no timestamp, serial number or path."""
    components = [
        {
            "type": "library",
            "name": one.name,
            "version": one.version,
            "purl": one.purl,
            **({"licenses": [{"expression": one.licence}]} if one.licence else {}),
        }
        for one in sorted(packages)
    ]
    document = {
        "bomFormat": "CycloneDX",
        "specVersion": "1.6",
        "version": 1,
        "metadata": {"component": {"type": "application", "name": name, "version": version}},
        "components": components,
    }
    return json.dumps(document, indent=2) + "\n"
