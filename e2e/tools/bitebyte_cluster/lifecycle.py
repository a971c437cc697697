"""Implements `up`, `down` and `status` for a cluster whose machines are Linux namespaces."""

import json
import os
import shutil
import time
from collections.abc import Callable
from pathlib import Path
from string import Template

from bitebyte_cluster import certificates, cgroups, debian, images, switch
from bitebyte_cluster.commands import ClusterError, run, succeeds, wait_for
from bitebyte_cluster.machines import Machines
from bitebyte_cluster.network import CONTROL_PLANE, NODES_MAX, node_names
from bitebyte_cluster.paths import PACKAGE, Paths
from bitebyte_cluster.programs import CLUSTER_LEVELS, LEVELS, find_programs
from bitebyte_cluster.services import BIN, INFRA_IMAGE

_HOST_SETTINGS = (
    "vm.overcommit_memory",
    "vm.panic_on_oom",
    "kernel.panic",
    "kernel.panic_on_oops",
    "kernel.keys.root_maxkeys",
    "kernel.keys.root_maxbytes",
)
"""The host-wide sysctls that the kubelet changes and `down` restores."""


def up(paths: Paths, *, level: str, node_count: int) -> None:
    """Starts a cluster, or the missing parts of a running one."""
    if level not in CLUSTER_LEVELS:
        raise ClusterError(f"{level} is no level of a cluster: {', '.join(CLUSTER_LEVELS)}")
    if not 1 <= node_count <= NODES_MAX:
        raise ClusterError(f"between 1 and {NODES_MAX} nodes are possible, not {node_count}")
    debian.require_root()
    cgroups.hierarchies()
    debian.install_for_machines()
    binaries = find_programs(paths, LEVELS[level])
    nodes = [] if level == "apiserver" else node_names(node_count)
    told = _stopwatch()
    _prepare_state(paths, binaries, nodes)
    switch.ensure(paths)
    machines = Machines(paths)
    for machine in (CONTROL_PLANE, *nodes):
        machines.boot(machine, with_nodes=bool(nodes))
    wait_for(
        lambda: succeeds(*kubectl(paths), "get", "--raw", "/readyz"),
        what=f"the API server is ready (see {paths.machine(CONTROL_PLANE)}/log)",
    )
    told("API server ready")
    if nodes:
        _start_addons(paths, level)
        _wait_for_nodes(paths, nodes)
        told(f"{len(nodes)} nodes ready")
        _wait_for_addons(paths, level)
        told("add-ons ready")
    print(f"export KUBECONFIG={paths.kubeconfig}", flush=True)


def _stopwatch() -> Callable[[str], None]:
    began_s = time.monotonic()
    return lambda what: print(f"{what} after {time.monotonic() - began_s:.1f} s", flush=True)


def _prepare_state(paths: Paths, binaries: dict[str, Path], nodes: list[str]) -> None:
    """Puts the binaries, keys and admin kubeconfig in the state directory."""
    paths.bin.mkdir(parents=True, exist_ok=True)
    paths.state.chmod(0o700)
    if nodes:
        binaries = {**binaries, "infra.tar": images.infra_image(paths)}
    for name, source in binaries.items():
        place_program(source.resolve(), paths.bin / name)
    saved = paths.state / "sysctl.conf"
    if not saved.exists():
        saved.write_text(run("sysctl", "-e", *_HOST_SETTINGS))
    certificates.issue_all(paths.pki, nodes, paths.network)
    shutil.copy(paths.pki / "admin.kubeconfig", paths.kubeconfig)


def place_program(source: Path, target: Path) -> None:
    """Hard-links or copies a program. A symbolic link would break inside a bind mount."""
    if target.exists() and target.samefile(source):
        return
    fresh = target.with_suffix(".new")
    fresh.unlink(missing_ok=True)
    try:
        os.link(source, fresh)
    except OSError:
        shutil.copy(source, fresh)
    fresh.chmod(0o755)
    fresh.rename(target)


def kubectl(paths: Paths) -> tuple[str, ...]:
    """Returns the kubectl command prefix with admin credentials."""
    flags = (f"--kubeconfig={paths.kubeconfig}", "--request-timeout=30s")
    return (str(paths.bin / "kubectl"), *flags)


def apply_addons(paths: Paths, names: list[str], *, manager: str = "kubectl") -> None:
    """Applies the named manifests from the `addons` folder."""
    values = {
        "DNS_ADDRESS": paths.network.dns_address,
        "CONTROL_PLANE_ADDRESS": paths.network.address_of(CONTROL_PLANE),
        "INFRA_IMAGE": INFRA_IMAGE,
        "BIN": BIN,
    }
    text = "\n---\n".join(
        Template((PACKAGE / "addons" / f"{name}.yaml").read_text()).substitute(values)
        for name in names
    )
    apply = ("apply", "--server-side", "--force-conflicts", f"--field-manager={manager}", "-f", "-")
    run(*kubectl(paths), *apply, stdin=text)


def _start_addons(paths: Paths, level: str) -> None:
    apply_addons(paths, ["nodeagent", "dns"] + (["traefik"] if level == "ingress" else []))
    if level == "ingress":  # there is no load balancer controller to set the address
        control_plane = paths.network.address_of(CONTROL_PLANE)
        address = {"status": {"loadBalancer": {"ingress": [{"ip": control_plane}]}}}
        patch = ("patch", "service", "traefik", "--subresource=status", "--type=merge")
        run(*kubectl(paths), "-n", "ingress", *patch, "-p", json.dumps(address))


def _wait_for_nodes(paths: Paths, nodes: list[str]) -> None:
    wait_for(
        lambda: succeeds(*kubectl(paths), "get", "node", *nodes),
        what=f"{', '.join(nodes)} register (see {paths.state}/NODE/log)",
    )
    run(*kubectl(paths), "wait", "--for=condition=Ready", "node", *nodes, "--timeout=300s")


def _wait_for_addons(paths: Paths, level: str) -> None:
    addons = [("kube-system", "coredns")] + ([("ingress", "traefik")] if level == "ingress" else [])
    for namespace, name in addons:
        wait_for_deployment(paths, namespace, name)


def wait_for_deployment(paths: Paths, namespace: str, name: str) -> None:
    status = ("rollout", "status", "deployment", name, "--timeout=300s")
    run(*kubectl(paths), "-n", namespace, *status)


def down(paths: Paths) -> None:
    """Stops the cluster and removes everything except the cache. Calling this twice is safe."""
    debian.require_root()
    machines = Machines(paths)
    for name in machines.names:
        machines.power_off(name)
    switch.remove(paths)
    wait_for(cgroups.remove, what="control groups are gone")
    saved = paths.state / "sysctl.conf"
    if saved.exists():
        run("sysctl", "-q", "-p", saved)
    mounted = f" {paths.state}/" in Path("/proc/self/mountinfo").read_text()
    if mounted:
        raise ClusterError(f"something is still mounted below {paths.state}")
    shutil.rmtree(paths.state, ignore_errors=True)


def status(paths: Paths) -> str:
    """Returns one status line per machine. Raises ClusterError if there is no cluster."""
    machines = Machines(paths)
    if not machines.names:
        raise ClusterError(f"no cluster in {paths.state}")
    lines: list[str] = []
    for name in machines.names:
        pid = machines.pid(name)
        state = "off" if pid is None else "frozen" if cgroups.is_frozen(name) else "running"
        lines.append(f"{name:6} {state:8} pid {pid or '-'}")
    return "\n".join(lines)
