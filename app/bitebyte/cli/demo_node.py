"""The node that the demo runs on its first start, with a history clock and a loading gate.

It is not a subcommand, so that no option or variable of `bitebyte node` can change a node's clock.
"""

import inspect
from functools import partial

import typer

from bitebyte.cli.ca_bundle import trusting_ca_bundle
from bitebyte.cli.node import config_or_exit, node_parameters
from bitebyte.cli.server_import import import_server
from bitebyte.demo.history_clock import HistoryClock
lazy from bitebyte.demo.loading_gate import LoadingGate
lazy from bitebyte.main import run


def demo_node(**options: object) -> None:
    config = config_or_exit(options)
    assert config.data_dir is not None, "the demo gives each node a folder inside its own"
    import_server()
    folder = config.data_dir.parent
    raise typer.Exit(
        run(config, clock=HistoryClock(folder), middleware=partial(LoadingGate, folder))
    )


demo_node.__signature__ = inspect.Signature(node_parameters())  # pyright: ignore[reportFunctionMemberAccess]  typer reads it

if __name__ == "__main__":
    with trusting_ca_bundle():
        typer.run(demo_node)
