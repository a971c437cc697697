"""`bitebyte demo`: runs three nodes with a stocked bar on this machine."""

import sys
from pathlib import Path
from typing import Annotated

import typer

from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_node import packaged_site
from bitebyte.demo.data_folder import NODE_NAMES
from bitebyte.demo.errors import DemoError
from bitebyte.demo.keyboard import Keyboard
from bitebyte.demo.plan import (
    ADMIN_PORT_DEFAULT,
    HTTP_PORT_DEFAULT,
    METRICS_PORT_DEFAULT,
    PEER_PORT_DEFAULT,
    DemoOptions,
)
from bitebyte.demo.run import run_demo
from bitebyte.home.folder import FolderError

PORT_BASE_MAX = 65_536 - len(NODE_NAMES)
SITE_DIR_DEFAULT = Path("web/dist")


def _first_port(purpose: str) -> object:
    text = f"{purpose} port of node-1; the other nodes use the next two."
    return typer.Option(ge=1, le=PORT_BASE_MAX, description=text)


def demo(
    data: Annotated[
        Path, typer.Option(description="Folder for the nodes' databases, kept between runs.")
    ] = Path("data/demo"),
    http_port: Annotated[int, _first_port("Site and API")] = HTTP_PORT_DEFAULT,
    peer_port: Annotated[int, _first_port("Peer")] = PEER_PORT_DEFAULT,
    admin_port: Annotated[int, _first_port("Admin API")] = ADMIN_PORT_DEFAULT,
    site_dir: Annotated[
        Path,
        typer.Option(
            description="Folder with the built site. If the default folder has none, the"
            " nodes serve the "
            "site that was installed with BiteByte."
        ),
    ] = SITE_DIR_DEFAULT,
    monitoring: Annotated[
        Path | None,
        typer.Option(
            metavar="RULES",
            exists=True,
            dir_okay=False,
            description="Also start a local Prometheus with this alert rules file, such as "
            "dashboards/rules.yaml.",
        ),
    ] = None,
    metrics_port: Annotated[
        int,
        typer.Option(
            ge=1,
            le=PORT_BASE_MAX - 1,
            description="Metrics port of node-1, with --monitoring. The other nodes and Prometheus "
            "use the next three.",
        ),
    ] = METRICS_PORT_DEFAULT,
) -> None:
    """Run three nodes with a stocked demo bar on this machine.

    Everything listens on 127.0.0.1 only. The first run creates three databases and loads the menu;
    later runs reuse them. A failed node is restarted after a few seconds. In a terminal, the
    k key kills the leader and measures the failover. Ctrl-C stops everything.

    Exit codes: 0 stopped on request; 1 could not run, the reason is on stderr; 2 usage error.
    """
    options = DemoOptions(
        data_dir=data.resolve(),
        http_port=http_port,
        peer_port=peer_port,
        admin_port=admin_port,
        site_dir=_find_site(site_dir),
        metrics_port=metrics_port,
        rules_path=monitoring.resolve() if monitoring else None,
    )
    ports = [port for port, _ in options.listeners()]
    if len(set(ports)) < len(ports):
        fail(
            "the port options must be at least 3 apart, and --metrics-port needs 4 ports",
            exit_code=USAGE,
        )
    try:
        run_demo(options, _keyboard())
    except (DemoError, FolderError) as error:
        fail(str(error))
    except OSError as error:
        fail(f"{error}. If the data folder cannot be used, choose another one with --data")


def _find_site(site_dir: Path) -> Path | None:
    if (site_dir / "index.html").is_file():
        return site_dir.resolve()
    return packaged_site() if site_dir == SITE_DIR_DEFAULT else None


def _keyboard() -> Keyboard | None:
    # If the output is piped, the keys may be meant for a pager. Standard input may be closed.
    is_interactive = sys.stdout.isatty() and bool(sys.stdin) and sys.stdin.isatty()
    return Keyboard(sys.stdin.fileno()) if is_interactive else None
