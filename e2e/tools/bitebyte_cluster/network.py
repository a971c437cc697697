"""The addresses of the cluster's private network.

Machines hang on one bridge in a network namespace of its own; the host has one leg in it. There is
no default route anywhere, so that no packet leaves the host.
"""

from dataclasses import dataclass
from ipaddress import ip_network

from bitebyte_cluster.commands import ClusterError

NODES_MAX = 9
"""One digit, so that names sort and addresses stay readable."""

HOST_LINK = "bitebyte0"
CONTROL_PLANE = "cp"


@dataclass(frozen=True)
class Network:
    """All addresses of a cluster, which are of one family."""

    family: str
    """As Kubernetes spells it."""
    machines: str
    pods: str
    node_pods: str
    """With `{}` for the number of a node."""
    services: str
    everywhere: str
    iptables: str
    sysctls: tuple[str, ...]
    """Of a machine, before its card is up."""
    address_flags: tuple[str, ...] = ()
    """For `ip address add`."""

    @property
    def api_service_address(self) -> str:
        return str(ip_network(self.services)[1])

    @property
    def dns_address(self) -> str:
        return str(ip_network(self.services)[10])

    def address_of(self, machine: str) -> str:
        """Of `host`, `cp` or a node, on the bridge."""
        return str(ip_network(self.machines)[_place_of(machine)])

    def card_of(self, machine: str) -> tuple[str, ...]:
        """What `ip address add` gets for it."""
        length = ip_network(self.machines).prefixlen
        return (f"{self.address_of(machine)}/{length}", *self.address_flags)

    def pods_of(self, node: str) -> str:
        """The block that a node's pods have their addresses from."""
        return self.node_pods.format(_number_of(node))

    def blocks_of(self, machine: str) -> list[str]:
        """Every address that a machine speaks from: its own and its pods'."""
        own = [self.address_of(machine)]
        return own if machine in {"host", CONTROL_PLANE} else [*own, self.pods_of(machine)]


IPV4 = Network(
    family="IPv4",
    machines="10.90.0.0/24",
    pods="10.91.0.0/16",
    node_pods="10.91.{}.0/24",
    services="10.92.0.0/16",
    everywhere="0.0.0.0/0",
    iptables="iptables",
    sysctls=(
        "net.ipv4.ip_forward=1",
        "net.ipv4.conf.all.send_redirects=0",
        "net.ipv4.conf.eth0.send_redirects=0",
    ),
)
IPV6 = Network(
    family="IPv6",
    machines="fd90::/64",
    pods="fd91::/48",
    node_pods="fd91:0:0:{}::/64",
    services="fd92::/112",
    everywhere="::/0",
    iptables="ip6tables",
    sysctls=("net.ipv6.conf.all.forwarding=1", "net.ipv6.conf.default.accept_dad=0"),
    address_flags=("nodad",),
)


def network_of(family: str) -> Network:
    """Raises ClusterError for another name than `IPv4` and `IPv6`."""
    for network in (IPV4, IPV6):
        if network.family == family:
            return network
    raise ClusterError(f"BITEBYTE_CLUSTER_FAMILY is IPv4 or IPv6, not {family}")


def in_url(address: str) -> str:
    """As the host of a URL."""
    return f"[{address}]" if ":" in address else address


def node_names(count: int) -> list[str]:
    """`node1`, `node2`, ... The number is all that an address is made of."""
    return [f"node{number}" for number in range(1, count + 1)]


def hardware_address_of(machine: str) -> str:
    """The same at every boot: neighbours remember it for half a minute."""
    return f"02:bb:00:00:00:{_place_of(machine):02x}"


def _place_of(machine: str) -> int:
    return {"host": 1, CONTROL_PLANE: 2}.get(machine) or 10 + _number_of(machine)


def _number_of(node: str) -> int:
    number = int(node.removeprefix("node"))
    assert 1 <= number <= NODES_MAX, f"{node} has no place in the network"
    return number
