"""`bitebyte verify`: checks that all members' databases hold the same data."""

import msgspec
import typer

from bitebyte.cli.admin_client import (
    AdminClient,
    AsJson,
    Unknown,
    parse_answer,
    pause,
)
from bitebyte.cli.admin_command import admin_command, cluster_urls, show_progress
from bitebyte.cli.errors import FAILED
from bitebyte.cli.outcome import print_json

LOOK_INTERVAL_S = 0.3


class Checked(msgspec.Struct, frozen=True):
    """One member's progress in computing its checksums, and their values."""

    id: str
    name: str
    state: str
    state_hash: str | None = None
    schema_version: int | None = None
    digests: dict[str, str] | None = None
    error: str | None = None


class Difference(msgspec.Struct, frozen=True):
    """A mismatch, as groups of members that agree among themselves, largest group first."""

    kind: str
    groups: tuple[tuple[str, ...], ...]


class Verification(msgspec.Struct, frozen=True):
    """The results so far for one checkpoint."""

    index: int
    is_complete: bool
    members: tuple[Checked, ...]
    differences: tuple[Difference, ...]
    is_equal: bool | None = None


@admin_command(cluster_urls, timeout_s=120.0)
def verify(
    client: AdminClient,
    as_json: AsJson = False,
) -> None:
    """Check that all members hold the same data at the same log index.

    Ordering continues during the check. `history` is the chained hash of all applied entries; the
    other checksums cover the rows in each member's database. Rows cannot be compared while members
    have different schemas, such as during an upgrade.

    Exit codes: 0 all equal; 1 data or schema differs, or refused; 2 usage error; 3 not all members
    reported in time.
    """
    found = parse_answer(client.request("POST", "/admin/v1/verify").body, Verification)
    show_progress(f"checkpoint at index {found.index:,}", as_json=as_json)
    body = _wait(client, found)
    found = parse_answer(body, Verification)
    if as_json:
        print_json(body)
    else:
        for line in verdict_lines(found):
            typer.echo(line)
    if not found.is_equal:
        raise typer.Exit(FAILED)


def verdict_lines(found: Verification) -> list[str]:
    """Returns a line for each member and each difference, followed by the verdict."""
    lines = [_line(member) for member in found.members]
    for difference in found.differences:
        agreed, *others = (", ".join(group) for group in difference.groups)
        lines.append(f"{difference.kind} differs: {agreed} | {' | '.join(others)}")
    if found.is_equal:
        lines.append(f"equal: {len(found.members)} members at index {found.index:,}")
    elif found.differences:
        lines.append(f"NOT equal at index {found.index:,}: keep the databases, and compare them")
    elif found.is_complete:
        schemas = ", ".join(
            f"{member.name} has {member.schema_version or '?'}" for member in found.members
        )
        lines.append(
            f"different schema: {schemas}. Rows can be compared once all members run the same "
            "version"
        )
    return lines


def _line(one: Checked) -> str:
    if one.state != "done":
        return f"{one.name}: {one.state}{f' ({one.error})' if one.error else ''}"
    short = (one.state_hash or "")[:16]
    return f"{one.name}: history {short}, {len(one.digests or {})} row types checksummed"


def _wait(client: AdminClient, found: Verification) -> object:
    """Polls until all members have reported. If one cannot or time runs out, returns a known
    difference or raises Unknown."""
    while True:
        body = client.request("GET", f"/admin/v1/verify/{found.index}").body
        found = parse_answer(body, Verification)
        is_settled = all(member.state in ("done", "failed") for member in found.members)
        if is_settled and (found.is_equal is not None or found.is_complete):
            return body
        passed = [member for member in found.members if member.state in ("passed", "failed")]
        if passed or client.left_s <= 0:
            waiting = ", ".join(_line(member) for member in found.members if member.state != "done")
            if found.is_equal is False:
                return body
            raise Unknown(f"not all members have reported on index {found.index:,}: {waiting}")
        pause(LOOK_INTERVAL_S)
