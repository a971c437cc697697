"""`bitebyte status`: shows the leader, each member's progress and whether orders are taken."""

import os
import sys
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Annotated

import msgspec
import typer
lazy from rich.console import Console, Group, RenderableType
lazy from rich.live import Live
lazy from rich.text import Text

from bitebyte.cli.admin_client import check_url, pause
from bitebyte.cli.errors import FAILED, USAGE, fail
from bitebyte.config.hosts import join_host_port, split_host_port
from bitebyte.demo.api_client import Unreachable, call
from bitebyte.doctor.cluster_report import (
    ClusterReport,
    MemberReport,
    NotAClusterReport,
    best_report,
    parse_report,
)
lazy from bitebyte.cli.fitted_table import FittedTable

URLS_DEFAULT = ("http://127.0.0.1:8080", "http://127.0.0.1:8081", "http://127.0.0.1:8082")
"""The three nodes of `bitebyte demo`."""
EVERYWHERE = {"0.0.0.0": "127.0.0.1", "::": "::1"}
"""Maps each wildcard listen address to the loopback address to connect to instead."""
LISTEN_VARIABLE = "BITEBYTE_HTTP_LISTEN"
"""The local node's listen address. One node is enough, since each reports on all members."""
GUESSED = (
    "no node answers at the demo's addresses: set --url or BITEBYTE_URL to your node's address"
)
NOBODY = (
    "no node answers, so no orders are taken at these addresses. Start the nodes, or run "
    "`bitebyte doctor` on their machines"
)

HEADINGS = ("node", "role", "vote", "health", "lag", "applied", "commit", "version")
NUMBERS = frozenset(("lag", "applied", "commit"))

URLS_MAX = 32
"""Limits the number of threads, since each URL is queried in its own."""


class StatusPoll(msgspec.Struct, frozen=True):
    """The results of querying all URLs once."""

    reports: Mapping[str, ClusterReport]
    problems: Mapping[str, str]
    """The error for each URL that returned no report."""

    @property
    def report(self) -> ClusterReport | None:
        """The best report, or None if there is none or they come from different clusters."""
        if len({report.cluster_id for report in self.reports.values()}) != 1:
            return None
        return best_report(self.reports.values(), unreachable_count=len(self.problems))

    @property
    def can_serve(self) -> bool:
        """Whether new orders can be confirmed, according to the reachable nodes."""
        return (report := self.report) is not None and report.ordering.outage is None


def status(
    watch: Annotated[bool, typer.Option("--watch", description="Refresh until Ctrl-C.")] = False,
    url: Annotated[
        list[str] | None,
        typer.Option(
            envvar="BITEBYTE_URL",
            description="URL of a node. Repeatable (space-separated in the environment). "
            " [default: "
            "the node configured in the environment, as in a pod; otherwise the three demo "
            "nodes]",
            show_default=False,
        ),
    ] = None,
    interval_s: Annotated[
        float, typer.Option("--interval", ge=0.2, le=60.0, description="Seconds between refreshes.")
    ] = 1.0,
    timeout_s: Annotated[
        float, typer.Option("--timeout", ge=0.1, le=60.0, description="Seconds to wait for a node.")
    ] = 2.0,
) -> None:
    """Show leader, term, indexes, lag and health of every node.

    Queries every address and shows the response with the highest term, preferably the leader's.

    Exit codes: 0 orders are being taken; 1 they are not, or no node responds; 2 usage error.
    """
    own_url = _own_url(os.environ.get(LISTEN_VARIABLE))
    chosen = url or ([own_url] if own_url else URLS_DEFAULT)
    urls = tuple(dict.fromkeys(one.rstrip("/") for one in chosen))
    if len(urls) > URLS_MAX:
        fail(f"at most {URLS_MAX} addresses are allowed", exit_code=USAGE)
    for one in urls:
        check_url(one, "--url", example_port=8080)
    if not watch:
        seen = look(urls, timeout_s=timeout_s)
        Console(file=sys.stdout).print(render(seen))
        if not seen.can_serve:
            is_guess = not seen.reports and chosen is URLS_DEFAULT
            fail(GUESSED if is_guess else verdict(seen))
        typer.echo(verdict(seen))
        return
    seen = _watch(urls, interval_s=interval_s, timeout_s=timeout_s)
    if seen is None or not seen.can_serve:
        raise typer.Exit(FAILED)


def look(urls: Sequence[str], *, timeout_s: float) -> StatusPoll:
    """Queries all URLs in parallel, which takes at most about `timeout_s`."""
    with ThreadPoolExecutor(max_workers=len(urls)) as pool:
        asking = {url: pool.submit(_ask, url, timeout_s) for url in urls}
    answers = {url: future.result() for url, future in asking.items()}
    return StatusPoll(
        reports={u: a for u, a in answers.items() if isinstance(a, ClusterReport)},
        problems={u: a for u, a in answers.items() if isinstance(a, str)},
    )


def verdict(seen: StatusPoll) -> str:
    """States whether the cluster takes orders and, if not, the reason and the remedy."""
    if not seen.reports:
        return NOBODY
    if (report := seen.report) is None:
        named = ", ".join(f"{url}: {said.cluster_id}" for url, said in seen.reports.items())
        return f"the addresses belong to different clusters ({named})"
    ordering = report.ordering
    if ordering.outage is not None:
        return f"{ordering.verdict()}.\n{ordering.next_step()}."
    return f"{report.leader_name} leads in term {report.term}\n{ordering.told()}"


def render(seen: StatusPoll) -> RenderableType:
    """Renders the table of members, followed by any unreachable nodes and databases."""
    parts: list[RenderableType] = []
    if (best := seen.report) is not None:
        parts.append(_table(best))
    parts += [Text(f"unreachable: {problem}", style="red") for problem in seen.problems.values()]
    parts += [
        Text(f"{url}: its database refuses connections; run `bitebyte doctor` there", style="red")
        for url, report in seen.reports.items()
        if report.node is not None and report.node.is_database_refusing
    ]
    return Group(*parts)


def _table(report: ClusterReport) -> FittedTable:
    return FittedTable(
        f"cluster {report.cluster_id}, term {report.term}",
        HEADINGS,
        [_cells(member, report) for member in sorted(report.members, key=lambda one: one.name)],
        right=NUMBERS,
    )


def _cells(member: MemberReport, report: ClusterReport) -> tuple[str | Text, ...]:
    is_up = report.is_up(member)
    health = Text("healthy", style="green") if is_up else Text("no answer", style="red")
    if member.is_too_old:
        health = Text("too old", style="red")
    elif is_up and member.halted_at is not None:
        health = Text("halted", style="red")
    elif is_up and member.is_diverged:
        health = Text("diverged", style="red")
    return (
        member.name,
        Text(member.role, style="bold" if member.role == "leader" else ""),
        "voter" if member.is_voter else "learner",
        health,
        _number(member.lag),
        _number(member.applied_index),
        _number(member.commit_index),
        member.version or "?",
    )


def _number(value: int | None) -> str:
    return "?" if value is None else f"{value:,}"


def _ask(url: str, timeout_s: float) -> ClusterReport | str:
    try:
        answer = call(url, "GET", "/api/v1/cluster", timeout_s=timeout_s)
        if answer.status != 200:
            return f"{url} answered {answer.text}"
        return parse_report(answer.body)
    except Unreachable as error:
        return str(error)
    except NotAClusterReport as error:
        return f"{url} is not a BiteByte node: {error}"


def _watch(urls: Sequence[str], *, interval_s: float, timeout_s: float) -> StatusPoll | None:
    seen: StatusPoll | None = None
    console = Console(file=sys.stdout)
    try:
        with Live(console=console, auto_refresh=False) as live:
            while True:
                began_at = time.monotonic()
                seen = look(urls, timeout_s=timeout_s)
                style = "green" if seen.can_serve else "bold red"
                shown = Group(render(seen), Text(verdict(seen), style=style))
                if console.is_interactive:
                    live.update(shown, refresh=True)
                else:  # a pipe cannot be redrawn, and Live would print nothing until it exits
                    console.print(shown)
                pause(max(0.0, began_at + interval_s - time.monotonic()))
    except KeyboardInterrupt:
        return seen


def _own_url(listen: str | None) -> str | None:
    """Converts a node's listen address to a URL that works on the same machine."""
    if not listen:
        return None
    try:
        host, port = split_host_port(listen)
    except ValueError as error:
        fail(f"{LISTEN_VARIABLE}: {error}", exit_code=USAGE)
    return f"http://{join_host_port(EVERYWHERE.get(host, host), port)}"
