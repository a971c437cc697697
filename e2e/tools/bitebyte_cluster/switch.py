"""The bridge that connects the machines. It has its own network namespace, which a sleeping
process keeps alive, so the host's firewall never sees its traffic."""

import shlex
from ipaddress import ip_network
from pathlib import Path

from bitebyte_cluster.commands import ClusterError, run, succeeds, wait_for
from bitebyte_cluster.network import (
    CONTROL_PLANE,
    HOST_LINK,
    IPV4,
    IPV6,
    NODES_MAX,
    Network,
    hardware_address_of,
    node_names,
)
from bitebyte_cluster.paths import Paths
from bitebyte_cluster.processes import kill, live_pid, start_detached

_MARK = "sleep 2147480090"
"""The sleeping process's command line. The unusual number distinguishes it from other sleeps."""


def ensure(paths: Paths) -> None:
    """Creates the bridge if it is missing, with the host's link and routes to pods and Services."""
    folder, network = paths.machine("switch"), paths.network
    if live_pid(folder / "init.pid", _MARK) is None:
        remove(paths)  # a killed switch leaves its routes behind
        _refuse_taken_addresses(network)
        folder.mkdir(parents=True, exist_ok=True)
        pid_file = folder / "init.pid"
        # A PID that is written before `unshare` has run would lead into the host's namespace.
        script = shlex.quote(f'echo $$ > "{pid_file}"; exec {_MARK}')
        start_detached(f"exec unshare --net sh -c {script}", log=folder / "init.log")
        wait_for(lambda: live_pid(pid_file, _MARK) is not None, what="the switch runs")
        inside(paths, "ip", "link", "add", "br0", "type", "bridge")
        inside(paths, "ip", "link", "set", "br0", "up")
        namespace = str(live_pid(pid_file, _MARK))
        run(
            *("ip", "link", "add", HOST_LINK, "type", "veth"),
            *("peer", "name", "v-host", "netns", namespace),
        )
        inside(paths, "ip", "link", "set", "v-host", "master", "br0", "up")
        run("ip", "addr", "add", *network.card_of("host"), "dev", HOST_LINK)
        run("ip", "link", "set", HOST_LINK, "up")
        run("ip", "route", "add", network.services, "via", network.address_of(CONTROL_PLANE))
        # Keep packets for unassigned pod addresses from leaving by the host's default route.
        run("ip", "route", "replace", "blackhole", network.pods)
        for node in node_names(NODES_MAX):
            run("ip", "route", "replace", network.pods_of(node), "via", network.address_of(node))


def _refuse_taken_addresses(network: Network) -> None:
    """Raises ClusterError if the host already has a network that overlaps the cluster's."""
    for block in (network.machines, network.pods, network.services):
        asking = ("ip", "-o", "route", "get", str(ip_network(block)[1]))
        route = run(*asking) if succeeds(*asking) else "unreachable"
        if " via " not in route and "unreachable" not in route:
            raise ClusterError(f"this host already uses addresses of {block}: {route.strip()}")


def inside(paths: Paths, *command: str) -> str:
    """Runs a command in the bridge's network namespace."""
    pid = live_pid(paths.machine("switch") / "init.pid", _MARK)
    if pid is None:
        raise ClusterError("the switch does not run; `up` starts it")
    return run("nsenter", "-t", str(pid), "-n", "--", *command)


def plug_in(paths: Paths, machine: str, pid: int) -> None:
    """Connects a machine to the bridge. `pid` is the machine's init process."""
    cable, hardware = f"v-{machine}", hardware_address_of(machine)
    card = ("peer", "name", "eth0", "address", hardware, "netns", str(pid))
    inside(paths, "ip", "link", "add", cable, "type", "veth", *card)
    inside(paths, "ip", "link", "set", cable, "master", "br0", "up")


def pull_out(paths: Paths, machine: str) -> None:
    """Disconnects a machine from the bridge, so that its peers see silence as in a power cut."""
    if live_pid(paths.machine("switch") / "init.pid", _MARK) is not None:
        pid = live_pid(paths.machine("switch") / "init.pid", _MARK)
        succeeds("nsenter", "-t", str(pid), "-n", "ip", "link", "del", f"v-{machine}")


def remove(paths: Paths) -> None:
    """Removes the bridge, the host's link to it and the host's routes."""
    pid_file: Path = paths.machine("switch") / "init.pid"
    pid = live_pid(pid_file, _MARK)
    if pid is not None:
        kill(pid)
    succeeds("ip", "link", "del", HOST_LINK)
    for network in (IPV4, IPV6):
        succeeds("ip", "route", "del", "blackhole", network.pods)
