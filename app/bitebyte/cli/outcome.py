"""Reports a command's outcome to scripts."""

import msgspec
import typer

UNKNOWN = 3
"""The exit code when the operation may have taken effect, or still may."""


def print_json(body: object) -> None:
    typer.echo(msgspec.json.format(msgspec.json.encode(body), indent=2).decode())
