"""The `bitebyte` command line. Each command has a module; start with `serve.py`.

A module defines a function with the command's name or, for a group, `SUBCOMMANDS` and optionally
the `EPILOG` of its help.

Results go to stdout and errors to stderr, as one line. Each command's help lists its exit codes.
"""

from collections.abc import Collection
from importlib import import_module
from typing import Final

import typer

from bitebyte.cli.version import global_options

SUMMARIES: Final = {
    "serve": "Run a bar on this machine and serve it to the local network.",
    "doctor": "Check this machine for problems and suggest fixes.",
    "invite": "Add another machine to this bar, without downtime.",
    "join": "Join this machine to a bar that runs on another machine.",
    "node": "Run one member of a cluster.",
    "demo": "Run three nodes with a stocked demo bar on this machine.",
    "status": "Show leader, term, indexes, lag and health of every node.",
    "verify": "Check that all members hold the same data at the same log index.",
    "recover": "Recover from **permanent** quorum loss by forming a new cluster from one "
    "stopped member.",
    "openapi": "Print the OpenAPI document of the HTTP API as JSON.",
    "version": "Print the BiteByte and Python versions.",
    "machine": "Manage the machines of a home install, from any running machine.",
    "service": "Run the bar as a systemd service that starts at boot and restarts on failure.",
    "bar": "Import and export menus, run stocktakes and receive deliveries.",
    "account": "Manage accounts and administrators.",
    "admin": "Manage the site's policies, invitations and bars.",
    "member": "Manage cluster membership and leadership, through any node.",
    "log": "Inspect and repair the replicated log.",
    "clock": "Recover from a wrong system clock.",
    "backup": "Create, verify and restore backups.",
    "sealing": "Manage the keys that encrypt secrets in the database.",
}
"""The first sentence of each command's help, so that `--help` need not import the commands."""

_MODULES: Final = {"admin": "administration"}
"""Every other command has the module of the same name."""

app: typer.Typer
"""The whole command line, built on first use."""


def build_app(words: Collection[str]) -> typer.Typer:
    """Returns a command line that lists every command, but can run only those named in `words`.
    Importing all of them takes several times as long as most take to run."""
    built = typer.Typer(
        name="bitebyte",
        description="Fault-tolerant ordering for home bars and small venues.",
        no_args_is_help=True,
        add_completion=False,
        rich_markup_mode="markdown",
        pretty_exceptions_enable=False,
    )
    built.callback()(global_options)
    for name, summary in SUMMARIES.items():
        if name in words:
            _add_command(built, name)
        else:
            built.command(name, description=summary)(_not_imported)
    return built


def _add_command(app: typer.Typer, name: str) -> None:
    module = import_module(f"{__name__}.{_MODULES.get(name, name)}")
    if not hasattr(module, "SUBCOMMANDS"):
        app.command(name)(getattr(module, name))
        return
    group = typer.Typer(
        description=SUMMARIES[name],
        epilog=getattr(module, "EPILOG", None),
        no_args_is_help=True,
        rich_markup_mode="markdown",
    )
    for subcommand, run in module.SUBCOMMANDS.items():
        group.command(subcommand)(run)
    app.add_typer(group, name=name)


def _not_imported() -> None:
    raise AssertionError("a command that runs is named on the command line")


def __getattr__(name: str) -> typer.Typer:
    if name != "app":
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    return globals().setdefault(name, build_app(SUMMARIES))
