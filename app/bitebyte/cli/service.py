"""`bitebyte service`: installs a systemd service that starts the bar at boot."""

import contextlib
import os
import pwd
import shlex
import subprocess
import sys
from pathlib import Path
from typing import Annotated, Final

import typer

from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.home_node import identity_at
from bitebyte.cli.home_options import (
    AdminPort,
    Data,
    Listen,
    OwnAddress,
    PeerPort,
    parse_listen_options,
)
from bitebyte.home.backups import read_backups
from bitebyte.home.default_store import is_default_store, preferred_root
from bitebyte.home.service_unit import UNIT, service_unit

UNITS: Final = Path("/etc/systemd/system")
SYSTEMD_RUNS: Final = Path("/run/systemd/system")
"""This folder exists only while systemd is running; see sd_booted(3)."""
SYSTEMCTL_S_MAX: Final = 120.0


def install(
    data: Data = None,
    listen: Listen = "0.0.0.0:8080",
    peer_port: PeerPort = 7080,
    admin_port: AdminPort = 9080,
    address: OwnAddress = None,
    user: Annotated[
        str | None,
        typer.Option(description="User to run the service as.  [default: the invoking user]"),
    ] = None,
    only_print: Annotated[
        bool, typer.Option("--print", description="Print the unit file without installing it.")
    ] = False,
) -> None:
    """Install a systemd service that runs `bitebyte serve` with these options.

    The service runs as your user, with write access limited to the bar's data and backup locations.
    If the bar is running in a terminal, stop it first.

    Exit codes: 0 done; 1 it could not be installed; 2 usage error.
    """
    account = _account(user)
    place = parse_listen_options(listen, peer_port, admin_port, address)
    home = Path(account.pw_dir)
    folder = home / ".local" / "share" / "bitebyte" if data is None else data.expanduser()
    folder = folder.resolve()
    options = [f"--data={folder}", f"--listen={listen}", f"--peer-port={peer_port}"]
    options += [f"--admin-port={admin_port}", *([f"--address={address}"] if address else [])]
    command = [str(_program()), "serve", *options]
    known, root = read_backups(folder), preferred_root(folder)
    is_default = known is None or is_default_store(known.store)
    backups = root if known is None or is_default or "://" in known.store else Path(known.store)
    unit = service_unit(account.pw_name, folder, command, port=place.listen.port, backups=backups)
    if only_print:
        typer.echo(unit, nl=False)
        return
    _require_root("install")
    if not folder.is_dir():
        fail(f"there is no bar in {folder}: run `bitebyte serve` once, or give --data")
    if not (UNITS / UNIT).exists() and identity_at(place.admin_url, {}) is not None:
        fail("a bar is running in a terminal on this machine: stop it with Ctrl-C first")
    if is_default:
        # The service may not create it. Without it, the bar backs up inside its data folder.
        with contextlib.suppress(OSError):
            root.mkdir(mode=0o700)
            os.chown(root, account.pw_uid, account.pw_gid, follow_symlinks=False)
    try:
        (UNITS / UNIT).write_text(unit, encoding="utf-8")
    except OSError as error:
        fail(f"{UNITS / UNIT} cannot be written: {error.strerror}")
    if SYSTEMD_RUNS.is_dir():
        _systemctl("daemon-reload")
    _systemctl("enable", UNIT)
    if not SYSTEMD_RUNS.is_dir():
        typer.echo(
            "systemd is not running: the bar will start when the machine next boots with systemd."
        )
        return
    _systemctl("restart", UNIT)
    typer.echo(
        "The bar is open and will start automatically at boot. Logs: journalctl "
        f"--unit={UNIT.removesuffix('.service')}"
    )


def uninstall() -> None:
    """Stop the bar and remove its systemd service. Data and backups are kept.

    Exit codes: 0 done; 1 failed.
    """
    _require_root("uninstall")
    if not (UNITS / UNIT).exists():
        fail("the service is not installed")
    if SYSTEMD_RUNS.is_dir():
        _systemctl("stop", UNIT)
    _systemctl("disable", UNIT)
    (UNITS / UNIT).unlink()
    if SYSTEMD_RUNS.is_dir():
        _systemctl("daemon-reload")
    typer.echo("The bar is stopped and will no longer start at boot.")


def _account(user: str | None) -> pwd.struct_passwd:
    """Returns the service's user: `--user`, else the user who ran sudo, else the current one."""
    name = user or os.environ.get("SUDO_USER") or pwd.getpwuid(os.getuid()).pw_name
    try:
        account = pwd.getpwnam(name)
    except KeyError:
        fail(f"--user: there is no account {name} on this machine", exit_code=USAGE)
    if account.pw_uid == 0:
        fail(
            "the service must not run as root: give --user, and a folder owned by that user with "
            "--data",
            exit_code=USAGE,
        )
    return account


def _program() -> Path:
    return Path(sys.executable).parent / "bitebyte"


def _require_root(command: str) -> None:
    if os.geteuid() != 0:
        # Print the full path, because sudo uses its own PATH.
        fail(f"this requires root. Run: sudo {shlex.quote(str(_program()))} service {command}")


def _systemctl(*words: str) -> None:
    try:
        done = subprocess.run(
            ["systemctl", *words],
            check=False,
            capture_output=True,
            text=True,
            timeout=SYSTEMCTL_S_MAX,
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        fail(f"systemctl {' '.join(words)}: {error}")
    if done.returncode != 0:
        fail(f"systemctl {' '.join(words)}: {done.stderr.strip()}")


SUBCOMMANDS = {"install": install, "uninstall": uninstall}
