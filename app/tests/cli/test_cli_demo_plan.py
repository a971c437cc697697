"""The demo's ports and node command lines."""

import sys
from pathlib import Path

import pytest

from bitebyte.demo.data_folder import ClusterFile, MemberIdentity
from bitebyte.demo.plan import DemoOptions, node_command, node_environment, plan_nodes

OPTIONS = DemoOptions(data_dir=Path("/bar/data"), http_port=9080, peer_port=9180)


def some_cluster() -> ClusterFile:
    members = MemberIdentity("node-1", 5), MemberIdentity("node-2", 6), MemberIdentity("node-3", 8)
    return ClusterFile(cluster_id=7, members=members, is_bar_loaded=False)


def test_nodes_take_consecutive_ports_and_a_folder_each() -> None:
    plans = plan_nodes(OPTIONS, some_cluster())
    assert [plan.url for plan in plans] == [
        "http://127.0.0.1:9080",
        "http://127.0.0.1:9081",
        "http://127.0.0.1:9082",
    ]
    assert [plan.peer_port for plan in plans] == [9180, 9181, 9182]
    assert [plan.data_dir for plan in plans] == [
        Path("/bar/data/node-1"),
        Path("/bar/data/node-2"),
        Path("/bar/data/node-3"),
    ]


def test_node_command_includes_the_nodes_identity_and_its_peers() -> None:
    cluster = some_cluster()
    plans = plan_nodes(OPTIONS, cluster)
    command = node_command(
        plans[1],
        plans,
        cluster_id=cluster.cluster_id,
        site_dir=Path("/bar/site"),
        entry="--bootstrap",
    )
    assert command[:4] == (sys.executable, "-m", "bitebyte", "node")
    options = dict(zip(command[4::2], command[5::2], strict=False))
    assert options["--name"] == "node-2"
    assert options["--http-listen"] == "127.0.0.1:9081"
    assert options["--peer-listen"] == "127.0.0.1:9181"
    assert options["--cluster-id"] == str(cluster.cluster_id)
    members = [command[at + 1] for at, word in enumerate(command) if word == "--member"]
    assert members == [
        f"node-{number}={cluster.members[number - 1].id}@127.0.0.1:{9179 + number}"
        for number in (1, 2, 3)
    ]
    assert "--bootstrap" in command
    assert command[command.index("--site-dir") + 1] == "/bar/site"


def test_node_command_omits_site_dir_and_bootstrap_unless_requested() -> None:
    plans = plan_nodes(OPTIONS, some_cluster())
    command = node_command(plans[0], plans, cluster_id=1, site_dir=None, entry=None)
    assert not {"--site-dir", "--bootstrap"} & set(command)


def test_demo_nodes_do_not_inherit_bitebyte_environment_variables() -> None:
    environment = {"BITEBYTE_BOOTSTRAP": "1", "PATH": "/bin", "LANG": "C.UTF-8"}
    assert node_environment(environment) == {"PATH": "/bin", "LANG": "C.UTF-8"}


@pytest.mark.parametrize(
    ("http_port", "peer_port", "overlap"),
    [(8080, 7080, False), (8080, 8083, False), (8080, 8082, True), (8082, 8080, True)],
)
def test_overlapping_port_ranges_are_detected(
    http_port: int, peer_port: int, overlap: bool
) -> None:
    ports = [port for port, _ in DemoOptions(Path(), http_port, peer_port).listeners()]
    assert (len(set(ports)) < len(ports)) is overlap


def test_node_command_sets_the_site_origin_to_the_nodes_url() -> None:
    plans = plan_nodes(OPTIONS, some_cluster())
    command = node_command(plans[1], plans, cluster_id=1, site_dir=None, entry=None)
    assert command[command.index("--site-origin") + 1] == plans[1].url
