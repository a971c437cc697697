"""`bitebyte node`: runs one member of a cluster until it is stopped."""

import inspect
from collections.abc import Mapping
from typing import Annotated

import typer

from bitebyte.cli.node_settings import Setting, node_settings
from bitebyte.cli.server_import import import_server
from bitebyte.config import ConfigProblems, NodeConfig, load_node_config
lazy from bitebyte.main import run
lazy from bitebyte.main.termination_message import write_termination_message

EXIT_BAD_CONFIG = 2


def node(**options: object) -> None:
    """Run one member of a cluster.

    Every option also has an environment variable: --http-listen is BITEBYTE_HTTP_LISTEN.

    Exit codes: 0 stopped on request; 2 invalid configuration; 3 the database is unusable or belongs
    to another member; 4 runtime failure (restart the node); 5 stopped on request after removal from
    the cluster (do not restart).
    """
    config = config_or_exit(options)
    import_server()
    raise typer.Exit(run(config))


def config_or_exit(options: Mapping[str, object]) -> NodeConfig:
    """Validates a node's options. If they are invalid, prints the problems and exits."""
    try:
        return load_node_config(**options)
    except ConfigProblems as problems:
        typer.echo(f"bitebyte node: invalid configuration:\n{problems}", err=True)
        write_termination_message(f"invalid configuration: {problems}")
        raise typer.Exit(EXIT_BAD_CONFIG) from None


def node_parameters(*, is_hidden: bool = False) -> list[inspect.Parameter]:
    """Returns a typer parameter, defaulting to None, for each node setting. `is_hidden` leaves them
    out of the command's help."""
    return [
        inspect.Parameter(
            setting.name,
            inspect.Parameter.KEYWORD_ONLY,
            default=None,
            annotation=_flag(setting, is_hidden=is_hidden),
        )
        for setting in node_settings()
    ]


def _flag(setting: Setting, *, is_hidden: bool) -> object:
    default = setting.default and f"default: {setting.default}"
    known = "; ".join(filter(None, (setting.allowed, default)))
    text = f"{setting.summary}  [{known}]" if known else setting.summary
    # Name the flag explicitly, or typer would add a --no-bootstrap.
    option = typer.Option(setting.flag, description=text, hidden=is_hidden)
    kind = list[str] if setting.is_repeatable else setting.kind
    return Annotated[kind | None, option]


node.__signature__ = inspect.Signature(node_parameters())  # pyright: ignore[reportFunctionMemberAccess]  typer reads it
