"""`bitebyte version` and the `--version` option."""

from typing import Annotated
lazy import platform

import typer

lazy from bitebyte import __version__


def version() -> None:
    """Print the BiteByte and Python versions.

    Exit code: 0.
    """
    typer.echo(f"bitebyte {__version__} (Python {platform.python_version()})")


def _print_and_exit(is_requested: bool) -> None:
    if is_requested:
        version()
        raise typer.Exit


def global_options(
    _version: Annotated[
        bool,
        typer.Option(
            "--version",
            callback=_print_and_exit,
            is_eager=True,
            description="Print the version and exit.",
        ),
    ] = False,
) -> None:
    pass
