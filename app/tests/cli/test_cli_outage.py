"""Every status command says whether orders are being taken, why not, and what to type next."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from cluster_double import cluster_body, serve
from typer.testing import CliRunner

from bitebyte.cli import app
from bitebyte.doctor.checks import judge_running_bar
from bitebyte.doctor.cluster_report import parse_report
from bitebyte.domain.kernel.roster import LEVEL_FLOOR
from bitebyte.home.folder import Identity, Running, write_identity, write_running

Body = dict[str, Any]


def node_response(
    *, leader: str | None, heard: str, read_only: bool = False, halted: str = ""
) -> Body:
    """Builds node-1's response to every request. Without a leader, it reports itself unhealthy."""
    body: Body = cluster_body(leader=leader, healthy=heard + ("1" if leader else ""))
    for member in body["members"]:
        member |= {"state": "voter", "peer_address": f"10.0.0.{member['id']}:7080"}
        member["halted_at"] = 53 if member["id"] in halted else None
    own = {"id": "1", "name": "node-1", "node": {"id": "1"}, "answered_by": "1"}
    return body | own | {"cluster_version": 7, "commit_index": 1_234, "read_only": read_only}


def status(body: Body, _: Path) -> str:
    with serve(body) as url:
        result = CliRunner().invoke(app, ["status", "--url", url])
    assert result.exit_code == ("NOT" in result.output)
    return result.output


def member_list(body: Body, _: Path) -> str:
    with serve(body) as url:
        return CliRunner().invoke(app, ["member", "list", "--admin", url]).output


def machine_list(body: Body, folder: Path) -> str:
    with serve(body) as url:
        write_identity(folder, Identity(cluster_id=7, member_id=1, name="node-1"))
        write_running(folder, Running(admin_url=url, address="", peer_port=7080, site_url=url))
        return CliRunner().invoke(app, ["machine", "list", "--data", str(folder)]).output


def doctor(body: Body, _: Path) -> str:
    findings = list(judge_running_bar(parse_report(body), "2.0"))
    [orders] = [one for one in findings if one.about == "orders"]
    assert (orders.level == "problem") == ("NOT" in orders.text)
    return " ".join(f"{one.text}. {one.remedy}" for one in findings)


HALTED = ("NOT being taken: the bar has halted at log entry 53", "`bitebyte log void`")
NO_QUORUM = (
    "NOT being taken here: no quorum, with 1 of 3 machines reachable and 2 needed",
    "Start node-2 and node-3",
    "`bitebyte machine alone`",
)


@pytest.mark.parametrize("command", [status, member_list, machine_list, doctor])
@pytest.mark.parametrize(
    ("body", "told"),
    [
        (node_response(leader=None, heard=""), NO_QUORUM),
        (node_response(leader="1", heard=""), NO_QUORUM),
        (
            node_response(leader=None, heard="2"),
            ("NOT being taken here: no leader", "`bitebyte doctor`"),
        ),
        (
            node_response(leader="1", heard="23", read_only=True),
            ("NOT being taken: disks are full",),
        ),
        (
            node_response(leader="1", heard="2"),
            ("taken without node-3, and one more failure stops them",),
        ),
        (node_response(leader="1", heard="23", halted="123"), HALTED),
        (node_response(leader="1", heard="2", halted="12"), HALTED),
        (node_response(leader="1", heard="23", halted="3"), ("rders are being taken", "halted")),
    ],
    ids=[
        *("alone", "a leader left alone", "an election", "full disks", "one is down"),
        *("all have halted", "all that run have halted", "one has halted"),
    ],
)
def test_every_status_command_reports_the_outage_and_claims_no_fault_tolerance(
    command: Callable[[Body, Path], str], body: Body, told: tuple[str, ...], tmp_path: Path
) -> None:
    said = command(body, tmp_path)
    assert [text for text in told if text not in said] == [], said
    assert "may fail" not in said


@pytest.mark.parametrize("command", [status, member_list, machine_list, doctor])
def test_every_status_command_says_what_to_do_about_a_member_that_is_too_old(
    command: Callable[[Body, Path], str], tmp_path: Path
) -> None:
    body = node_response(leader="1", heard="2")
    body["members"][2] |= {"level": LEVEL_FLOOR - 1, "too_old": True}
    said = " ".join(command(body, tmp_path).split())
    assert "The release on node-3 is too old to work with this one. Stop all members" in said
    assert "permanently lost" not in said


@pytest.mark.parametrize("command", [status, member_list, machine_list, doctor])
def test_every_status_command_names_a_diverged_member(
    command: Callable[[Body, Path], str], tmp_path: Path
) -> None:
    body = node_response(leader="1", heard="23")
    body["members"][2] |= {"diverged": True}
    said = " ".join(command(body, tmp_path).split())
    assert "diverged" in said
    assert "The data on node-3 may be wrong. Run `bitebyte verify`" in said
    assert "may fail" not in said


def test_machine_list_says_one_machine_may_fail_when_all_three_are_up(tmp_path: Path) -> None:
    said = machine_list(node_response(leader="1", heard="23"), tmp_path)
    assert said.endswith("Orders are being taken.\nThree machines: any one may fail.\n")


@pytest.mark.parametrize("command", [status, doctor])
def test_status_and_doctor_report_a_database_that_refuses_the_node(
    command: Callable[[Body, Path], str], tmp_path: Path
) -> None:
    body = node_response(leader="1", heard="23") | {"node": {"id": "1", "database_refuses": True}}
    assert "refuses" in command(body, tmp_path)
