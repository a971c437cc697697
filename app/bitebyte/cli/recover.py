"""`bitebyte recover`: forms a new cluster from one stopped member after permanent quorum loss."""

from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated, Any

import msgspec
import typer

from bitebyte.cli.admin_client import AsJson
from bitebyte.cli.backup_options import PasswordFile, Store, own_server
from bitebyte.cli.errors import USAGE, fail
from bitebyte.cli.outcome import print_json
from bitebyte.cli.stop_signals import run_cancelling_on_sigterm
lazy from bitebyte.api.admin.log_summaries import describe_entry
lazy from bitebyte.cli.recovery_offer import GivenStore, accept_offer, make_offer
lazy from bitebyte.repository.errors import RepositoryError
lazy from bitebyte.repository.maintenance.recovery import inspect

DataDir = Annotated[
    Path | None,
    typer.Option(description="Data directory of the stopped node's embedded PostgreSQL."),
]
DsnFile = Annotated[
    Path | None,
    typer.Option(
        description="File with the DSN of the stopped node's database, instead of --data-dir."
    ),
]
Confirm = Annotated[
    str | None,
    typer.Option(
        description="Confirmation code, printed when you run this command without --confirm."
    ),
]


def recover(
    data_dir: DataDir = None,
    database_dsn_file: DsnFile = None,
    confirm: Confirm = None,
    as_json: AsJson = False,
    store: Store = None,
    password_file: PasswordFile = None,
) -> None:
    """Recover from **permanent** quorum loss by forming a new cluster from one stopped member.

    Without `--confirm`, this only reports what the member and the backups hold, and what may be
    lost. Run the report on every surviving database and choose the highest last term, then the
    highest last index. That member catches up from the backups if they are ahead. The new cluster
    rejects members of the old one.

    Exit codes: 0 report shown, or recovered; 1 refused, nothing lost; 2 usage error.
    """
    if (data_dir is None) == (database_dsn_file is None):
        fail("give either --data-dir or --database-dsn-file", exit_code=USAGE)
    if data_dir is not None and not (data_dir / "postgres" / "PG_VERSION").is_file():
        fail(f"--data-dir: {data_dir} holds no node database", exit_code=USAGE)
    backups = GivenStore(store, password_file)

    async def run(dsn: str) -> None:
        if confirm is None:
            member = await inspect(dsn)
            offer = await make_offer(member, backups)
            copies = msgspec.to_builtins({"copies": offer.copies, "chosen": offer.newest})
            report = _told(member) | copies | {"confirm": offer.confirmation}
            _tell(report, _warning(report, str(offer)), as_json=as_json)
            return
        new = await accept_offer(dsn, confirm, backups)
        ids = {"cluster_id": str(new.cluster_id), "id": str(new.member_id), "name": new.name}
        _tell({"outcome": "done", **ids}, next_steps(ids), as_json=as_json)

    async def with_server() -> None:
        if database_dsn_file is not None:
            await run(database_dsn_file.read_text(encoding="utf-8").strip())
            return
        assert data_dir is not None, "one of both was given"
        async with own_server(data_dir) as dsn:
            await run(dsn)

    try:
        run_cancelling_on_sigterm(with_server())
    except (RepositoryError, OSError, UnicodeDecodeError) as error:
        if as_json:
            print_json({"outcome": "refused", "code": type(error).__name__, "detail": str(error)})
        fail(str(error))


def _tell(body: dict[str, Any], text: str, *, as_json: bool) -> None:
    if as_json:
        print_json(body)
    else:
        typer.echo(text)


def _told(report: Any) -> dict[str, Any]:
    """Converts a `RecoveryReport` to JSON values: ids as strings, the last entry by name."""
    conf_state, own = report.conf_state, report.identity
    members = {*conf_state.voters, *conf_state.voters_outgoing, *conf_state.learners}
    last = report.last_entry
    return {
        "name": own.name,
        "id": str(own.member_id),
        "cluster_id": str(own.cluster_id),
        "voters": [str(voter) for voter in conf_state.voters],
        "left_out": [str(one) for one in sorted(members - {own.member_id})],
        "term": report.term,
        "has_lost_log": report.has_lost_log,
        "last_term": report.last_term,
        "last_index": report.last_index,
        "commit_index": report.commit_index,
        "applied_index": report.applied_index,
        "uncertain_entries": report.uncertain_entries,
        "changes_to_void": report.changes_to_void,
        "log_time": _time(report.log_time_ms),
        "last_entry": None if last is None else describe_entry(last, commit_index=0)["name"],
    }


def _time(time_ms: int) -> str | None:
    return datetime.fromtimestamp(time_ms / 1000, UTC).isoformat() if time_ms else None


def _warning(report: dict[str, Any], copies: str) -> str:
    left_out = ", ".join(report["left_out"]) or "nobody"
    lines = [
        f"{report['name']} (member {report['id']} of cluster {report['cluster_id']})",
        f"  last entry          index {report['last_index']:,}, term {report['last_term']}"
        f" ({report['last_entry'] or 'compacted'})",
        f"  known as committed  through index {report['commit_index']:,}",
        f"  applied             through index {report['applied_index']:,}, newest command of"
        f" {report['log_time'] or 'no time'}",
        "",
        copies,
        "",
        "If you continue:",
        f"  - Permanently removed: {left_out}. They can rejoin only with empty databases.",
        "  - Lost: every order that was confirmed and is not in the chosen copy.",
        f"  - {report['uncertain_entries']:,} entries above the known commit index will be "
        "committed, whether or not they were acknowledged, unless the backups replace them.",
    ]
    if report["changes_to_void"]:
        lines.append(f"  - {report['changes_to_void']} pending membership changes are dropped.")
    if report["has_lost_log"]:
        lines.append("  - This disk has LOST acknowledged entries before: prefer any other member.")
    lines += [
        "",
        "If there is any way to restart a majority of the voters, do that instead.",
        "Power off the missing machines first, in case they are only partitioned and still taking",
        "orders. Then stop all other members, compare their databases with this command, and on",
        "the one with the largest last term and index run it again with",
        f"  --confirm {report['confirm']}",
    ]
    return "\n".join(lines)


def next_steps(ids: dict[str, str], *, options: str = "") -> str:
    """Returns instructions for starting a new cluster's only member with the extra `options`."""
    return "\n".join(
        (
            f"{ids['name']} is now the only member (id {ids['id']}) of the new cluster "
            f"{ids['cluster_id']}.",
            f"1. Start it with {options}--cluster-id {ids['cluster_id']}, without --bootstrap and"
            " --join.",
            "2. Check that the latest orders are there.",
            f"3. Start the other nodes with --cluster-id {ids['cluster_id']}, --join and EMPTY "
            "databases, and add each by its admin address with `bitebyte member add URL`.",
        )
    )
