"""The demo's terminal output."""

import contextlib
from collections.abc import Sequence
from urllib.parse import quote

from bitebyte.demo.bar_loader import BAR_NAME, BAR_SLUG, GUEST, MERCHANT
from bitebyte.demo.failover import Failover
from bitebyte.demo.plan import HOST, DemoOptions, NodePlan

KILL_KEY = "k"
ORDERS_PER_MINUTE = 'sum(rate(bitebyte_orders_total{outcome="accepted"}[1m])) * 60'


def say(text: str) -> None:
    """Drops output to a closed terminal or pipe, so that it cannot abort a shutdown."""
    with contextlib.suppress(OSError):
        print(text, flush=True)


def welcome(
    options: DemoOptions,
    plans: Sequence[NodePlan],
    table_path: str | None = None,
    *,
    has_keyboard: bool = False,
) -> str:
    """Returns the welcome text: addresses, credentials and things to try."""
    lines = [
        "",
        f"{BAR_NAME} is open. Any of these nodes serves it:",
        "",
        *(f"  {plan.name}    {plan.url}" for plan in plans),
        "",
        f"  guest     {GUEST.email:<24} {GUEST.password}",
        f"  merchant  {MERCHANT.email:<24} {MERCHANT.password}",
        "",
    ]
    if options.site_dir is None:
        lines += [
            "  The site is not built, so the nodes serve the API only: run `make setup` for it.",
            f"  The menu: {plans[0].url}/api/v1/bars/{BAR_SLUG}/menu",
            "",
        ]
    else:
        url = plans[0].url
        lines += [f"  cluster   {url}/cluster", f"  API docs  {url}/api/v1/docs", ""]
        if table_path is not None:
            lines += ["  Order from a table, without an account:", f"  {url}{table_path}", ""]
    lines += [
        "  Sales and costs are samples. An AI model wrote the allergens: do not rely on them.",
        "",
        f"  Press {KILL_KEY} to kill the leader, and watch another node take over."
        if has_keyboard
        else "  Kill the leader (kill -9 with its pid), and watch another node take over.",
        f"  Ctrl-C stops everything; orders are kept in {options.data_dir}.",
        "",
    ]
    return "\n".join(lines)


def failover_report(failover: Failover) -> str:
    """Describes a failover. Orders are compared by id, so that a new one cannot hide a lost one."""
    before, after = failover.order_ids_before, failover.order_ids_after
    lost = f"{len(before - after):,} LOST" if before - after else "none lost"
    return (
        f"\n  New leader  {failover.leader} (term {failover.term})\n"
        f"  Failover    {failover.duration_s:.1f} s\n"
        f"  Orders      {len(before):,} before, {len(after):,} after, {lost}\n"
    )


def how_to_return(plan: NodePlan, other: NodePlan, *, is_listed: bool) -> str:
    """Returns the command that re-adds a node which has lost its database. `other` is a healthy
    node, and `is_listed` says whether the lost node is still a member."""
    order = f"replace {plan.name}" if is_listed else "add"
    return (
        f"{plan.name} has lost its database. To add it back, run `.venv/bin/bitebyte member "
        f"{order} {plan.admin_url} --admin {other.admin_url}`"
    )


def where_to_look(options: DemoOptions, *, has_prometheus: bool) -> str:
    """Returns the monitoring addresses, or instructions for installing Prometheus."""
    if not has_prometheus:
        return (
            "  Monitoring: there is no `prometheus` on this machine. Install it (on Debian:\n"
            "  apt-get install prometheus) and start the demo again.\n"
        )
    url = f"http://{HOST}:{options.prometheus_port}"
    return (
        f"  Monitoring: {url}/alerts has the alerts, /targets the nodes.\n"
        f"  Orders per minute: {url}/graph?g0.expr={quote(ORDERS_PER_MINUTE)}&g0.tab=0\n"
        f"  For the dashboards, add {url} as a data source in Grafana and import\n"
        "  dashboards/*.json.\n"
    )


def ending(return_code: int) -> str:
    """Describes how a process exited. asyncio reports a signal as a negative code."""
    if return_code < 0:
        return f"was killed by signal {-return_code}"
    known = {
        0: "exited unexpectedly",
        2: "has an invalid configuration",
        3: "could not open its database",
        4: "failed while running",
    }
    return known.get(return_code, f"exited with code {return_code}")
