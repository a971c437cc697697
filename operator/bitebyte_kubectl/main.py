"""The plugin's command line. It uses argparse, as any dependency would enlarge the operator
image."""

import argparse
import datetime
import json
import re
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final

import yaml

from bitebyte_kubectl import admin_requests, backups
from bitebyte_kubectl.cluster import ClusterState, find_cluster, pods_of, with_namespace_state
from bitebyte_kubectl.explain import explanation
from bitebyte_kubectl.kubectl import CallFailed, Failure, Kubectl
from bitebyte_kubectl.operator_liveness import OperatorLiveness, find_operator
from bitebyte_kubectl.pod_commands import FORWARDED, forward, in_ready_pod
from bitebyte_kubectl.status_tables import format_members, format_offer, format_status
from bitebyte_kubectl.submission import Pending, submit
from bitebyte_kubectl.support_bundle import write_report
from bitebyte_operator import __version__
from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.timestamps import to_seconds

FAILED: Final = 1
PENDING: Final = 3
INTERRUPTED: Final = 130
KUBECTL_FLAGS: Final = (
    "context",
    "kubeconfig",
    "cluster",
    "user",
    "as",
    "as-group",
    "request-timeout",
)
"""The flags passed on to kubectl. `--token` is excluded, because suggested commands print them."""

Arguments = argparse.Namespace
Handler = Callable[[ClusterState, Arguments], str]


def run(words: Sequence[str] | None = None) -> int:
    """Runs the plugin and returns its exit code. Results go to stdout and progress to stderr."""
    arguments = _parse((sys.argv[1:] if words is None else words) or ["--help"])
    given = vars(arguments)
    flags = tuple(f"--{flag}={value}" for flag in KUBECTL_FLAGS for value in given.get(flag, ()))
    member_cluster = given.get("member", "").rpartition("-")[0] or None
    try:
        cluster_state = find_cluster(
            Kubectl(flags, given.get("namespace", "")),
            member_cluster if arguments.bar is None else arguments.bar,
        )
        if "forwarded" in arguments:
            return forward(cluster_state, arguments.forwarded)
        print(arguments.command(with_namespace_state(cluster_state), arguments))
    except Failure as error:
        print(f"error: {error}", file=sys.stderr)
        return PENDING if isinstance(error, Pending) else FAILED
    except KeyboardInterrupt:
        return INTERRUPTED
    return 0


def _status(cluster_state: ClusterState, arguments: Arguments) -> str:
    if arguments.output:
        return _serialize(cluster_state.manifest.get("status", {}), arguments.output)
    return format_status(cluster_state, find_operator(cluster_state))


def _members(cluster_state: ClusterState, arguments: Arguments) -> str:
    if arguments.output:
        return _serialize(
            cluster_state.manifest.get("status", {}).get("members", []), arguments.output
        )
    if find_operator(cluster_state).is_alive is False:
        print("No operator is running: this may be out of date.", file=sys.stderr)
    return format_members(cluster_state)


def _explain(cluster_state: ClusterState, _: Arguments) -> str:
    return _explanation(cluster_state, find_operator(cluster_state))


def _explanation(cluster_state: ClusterState, operator: OperatorLiveness) -> str:
    try:
        pods = pods_of(cluster_state)
    except CallFailed:
        pods = None
    return explanation(cluster_state, operator, pods)


def _report(cluster_state: ClusterState, arguments: Arguments) -> str:
    operator = find_operator(cluster_state)
    outputs = {
        "status.txt": format_status(cluster_state, operator),
        "explain.txt": _explanation(cluster_state, operator),
    }
    file = arguments.file or Path(
        time.strftime(f"{cluster_state.name}-%Y%m%dT%H%M%SZ.zip", time.gmtime())
    )
    return write_report(cluster_state, operator, outputs, file, with_logs=not arguments.no_logs)


def _recover(cluster_state: ClusterState, arguments: Arguments) -> str:
    if arguments.confirm is not None:
        return submit(
            cluster_state,
            lambda current: admin_requests.recover(current, arguments.confirm),
            arguments.timeout,
        )
    offer = admin_requests.offer_of(cluster_state)
    confirm = cluster_state.command("recover", "--confirm", offer.token)
    return (
        f"{format_offer(offer)}\n\n"
        "Nothing was changed. No data is lost if you bring the other members back.\n"
        "Power off the missing machines first, in case they are only partitioned and still taking "
        "orders.\n"
        f"To abandon them permanently and rebuild the cluster from {offer.survivor}:\n"
        f"  {confirm}"
    )


def _void(cluster_state: ClusterState, arguments: Arguments) -> str:
    """Runs `bitebyte log void` in a pod. The members decide whether that is safe, so it needs no
    operator. Without an entry, nothing is changed."""
    entry = [] if arguments.entry is None else [str(arguments.entry)]
    command = in_ready_pod(cluster_state, "log", "void", *entry, *arguments.passed_on)
    output = cluster_state.kubectl.run(*command)
    return output.replace("this command with ", "this command with --entry ").rstrip()


def _restore(cluster_state: ClusterState, arguments: Arguments) -> str:
    manifest = backups.restored_manifest(
        cluster_state,
        arguments.new,
        arguments.backup,
        arguments.until,
        lineage=arguments.lineage,
        allow_partial=arguments.allow_partial,
    )
    if arguments.dry_run:
        _check_recovery_window(cluster_state, manifest["spec"]["bootstrap"]["recovery"])
    print(f"Warning: {backups.RESTORE_WARNING}", file=sys.stderr)
    if warning := backups.lineage_warning(cluster_state, manifest):
        print(f"Warning: {warning}", file=sys.stderr)
    if arguments.dry_run:
        return _serialize(manifest, "yaml")
    return backups.restore(cluster_state, manifest, arguments.timeout)


def _check_recovery_window(source: ClusterState, recovery: Manifest) -> None:
    """Raises Failure if the target time is outside the window. The window says nothing about a
    named backup, or about another store or lineage."""
    window, own = source.status.recovery_window, source.status.own_backup
    if window is None or own is None or "until" not in recovery:
        return
    chosen = (recovery["backup"], recovery["store"], recovery.get("lineage"))
    if chosen != ("newest", window.store, own.lineage):
        return
    until_s = to_seconds(recovery["until"])
    if window.first_s <= until_s <= window.last_s:
        return
    gap = source.status.last_log_gap
    advice = "To see older backups and gaps, run `bitebyte backup list` in a member's pod."
    if until_s > window.last_s:
        advice = (
            "Its end is the last archived change, and may lag by a minute. To restore everything, "
            "omit --until."
        )
    elif gap is not None and until_s <= gap.first_s:
        advice = (
            "The window begins after a gap in the log. This time is before the gap, so a restore "
            f"without --dry-run may still succeed. {advice}"
        )
    raise Failure(
        f"--until {recovery['until']} is outside the recovery window of {source.name}, "
        f"{source.recovery_window}. {advice}"
    )


def _submit(cluster_state: ClusterState, arguments: Arguments) -> str:
    member = [arguments.member] if "member" in arguments else []
    return submit(
        cluster_state, lambda current: arguments.request(current, *member), arguments.timeout
    )


def _serialize(found: object, output_format: str) -> str:
    return (
        json.dumps(found, indent=2) if output_format == "json" else yaml.safe_dump(found).rstrip()
    )


def _parse(words: Sequence[str]) -> Arguments:
    parser = _parser()
    arguments, left = parser.parse_known_args(words)
    if "forwarded" in arguments:
        arguments.forwarded = (*arguments.forwarded, *left)
        if left[:1] == ["export"] and "--help" not in left and sys.stdout.isatty():
            parser.error("redirect the archive to a file: add `> BAR.zip`")
        return arguments
    if left and not left[0].startswith("-") and "member" in arguments and arguments.bar is None:
        # argparse parses NAME as MEMBER if a flag comes between them.
        arguments.bar, arguments.member = arguments.member, left.pop(0)
    if left:
        parser.error(f"unrecognized arguments: {' '.join(left)}")
    return arguments


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="kubectl bar",
        description="Inspect and administer BiteByte clusters.",
        epilog="Exit codes: 0 success, 1 failure, 2 usage error, 3 request still pending.",
        allow_abbrev=False,
    )
    parser.add_argument("--version", action="version", version=__version__)
    _add_kubectl_flags(parser)
    commands = parser.add_subparsers(title="commands", metavar="COMMAND", required=True)

    def add(name: str, command: Handler, text: str, timeout: str = "") -> argparse.ArgumentParser:
        one = commands.add_parser(name, help=text, description=text, allow_abbrev=False)
        one.set_defaults(command=command)
        _add_kubectl_flags(one)
        if command is not _restore:
            one.add_argument(
                "bar",
                nargs="?",
                metavar="NAME",
                help="BarCluster name; optional if the namespace has only one",
            )
        if timeout:
            waits = f"how long to wait for completion; 0 returns immediately (default: {timeout})"
            one.add_argument("--timeout", type=_duration_s, default=timeout, help=waits)
        return one

    for one in (
        add("status", _status, "show the cluster's status"),
        add("members", _members, "list members with their roles and health"),
    ):
        one.add_argument(
            "-o", "--output", choices=("json", "yaml"), help="machine-readable output format"
        )
    add("explain", _explain, "explain why the cluster is not ready and how to fix it")
    for request, text, timeout in (
        (admin_requests.transfer, "transfer leadership to a member", "1m"),
        (admin_requests.replace, "replace a member, retaining its old volume", "10m"),
        (admin_requests.fence, "stop a member but keep its database running", "5m"),
        (admin_requests.unfence, "restart a fenced member", "5m"),
        (admin_requests.hibernate, "stop all pods, retaining their volumes", "5m"),
        (admin_requests.wake, "resume a hibernated cluster", "10m"),
    ):
        one = add(request.__name__, _submit, text, timeout)
        one.set_defaults(request=request)
        if request not in (admin_requests.hibernate, admin_requests.wake):
            one.add_argument("member", metavar="MEMBER", help="pod name or member ID")
    one = add("recover", _recover, "preview or start recovery from quorum loss", "10m")
    one.add_argument(
        "--confirm",
        metavar="TOKEN",
        help="accept the data loss and rebuild, using the token from the preview; power off the "
        "missing machines first",
    )
    add(
        "backup",
        lambda cluster_state, arguments: backups.back_up(cluster_state, arguments.timeout),
        "take a backup now",
        "30m",
    )
    _add_void_flags(add("void", _void, "show or void a log entry at which members have halted"))
    _add_restore_flags(add("restore", _restore, "restore a backup into a new cluster", "30m"))
    one = add("report", _report, "collect a support bundle, without secrets")
    one.add_argument("-f", "--file", type=Path, help="file to create (default: NAME-TIME.zip)")
    one.add_argument("--no-logs", action="store_true", help="exclude logs")
    for name, text in FORWARDED.items():
        text += " (--name selects the BarCluster)"
        one = commands.add_parser(name, help=text, add_help=False, allow_abbrev=False)
        one.set_defaults(forwarded=(name,))
        one.add_argument("--name", dest="bar")
        _add_kubectl_flags(one)
    return parser


def _add_kubectl_flags(parser: argparse.ArgumentParser) -> None:
    """Adds kubectl's flags without defaults, which would override flags before the subcommand."""
    group = parser.add_argument_group(
        "options passed to kubectl", argument_default=argparse.SUPPRESS
    )
    group.add_argument("-n", "--namespace")
    for flag in KUBECTL_FLAGS:
        group.add_argument(f"--{flag}", dest=flag, action="append")


def _add_void_flags(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--entry", type=_index, metavar="INDEX", help="the entry to void; omit it to only show"
    )
    for flag, text in (
        ("--ignore-unreachable", "without members that are lost for good"),
        ("--discard-orders", "even if this undoes or changes the orders that the refusal listed"),
    ):
        parser.add_argument(
            flag, dest="passed_on", action="append_const", const=flag, help=f"proceed {text}"
        )
    parser.set_defaults(passed_on=[])


def _index(text: str) -> int:
    if not re.fullmatch(r"[1-9][0-9]{0,17}", text):
        raise argparse.ArgumentTypeError("must be a log index such as 4711")
    return int(text)


def _add_restore_flags(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("new", metavar="NEW", help="name of the new cluster")
    parser.add_argument(
        "--from",
        dest="bar",
        metavar="NAME",
        help="source BarCluster; optional if the namespace has only one",
    )
    parser.add_argument(
        "--backup", default="newest", help="BarBackup name or backup ID (default: newest)"
    )
    parser.add_argument(
        "--until",
        type=_moment,
        metavar="TIME",
        help="point-in-time recovery target, such as 2026-12-23T21:30:00+01:00",
    )
    parser.add_argument(
        "--lineage", metavar="ID", help="lineage to restore (default: the source's own)"
    )
    parser.add_argument(
        "--allow-partial",
        action="store_true",
        help="if the archived log has a gap or is damaged, restore what precedes it",
    )
    parser.add_argument(
        "--dry-run",
        action="store_true",
        help="check --until, and print the BarCluster without creating it",
    )


def _duration_s(text: str) -> float:
    found = re.fullmatch(r"(?:(\d{1,4})h)?(?:(\d{1,6})m)?(?:(\d{1,8})s?)?", text)
    if found is None or not text:
        raise argparse.ArgumentTypeError("must be a duration such as 90s, 5m or 1h30m")
    hours, minutes, seconds = map(int, found.groups("0"))
    return 3600 * hours + 60 * minutes + seconds


def _moment(text: str) -> str:
    try:
        moment = datetime.datetime.fromisoformat(text)
    except ValueError:
        moment = None
    if moment is None or moment.tzinfo is None:
        raise argparse.ArgumentTypeError(
            "must be a timestamp with a UTC offset, such as 2026-12-23T21:30:00+01:00"
        )
    return moment.isoformat()
