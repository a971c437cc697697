"""The addresses of the cluster's private network.

The machines and the host connect to one bridge, which has its own network namespace. There is no
default route, so no packet can leave the host.
"""

from dataclasses import dataclass
from ipaddress import ip_network

from bitebyte_cluster.commands import ClusterError

NODES_MAX = 9
"""Node numbers have one digit, so that names sort correctly and addresses stay readable."""

HOST_LINK = "bitebyte0"
CONTROL_PLANE = "cp"


@dataclass(frozen=True)
class Network:
    """The address ranges of a cluster, which uses a single IP family."""

    family: str
    """`IPv4` or `IPv6`, spelled as in Kubernetes."""
    machines: str
    pods: str
    node_pods: str
    """A node's pod CIDR, with `{}` in place of the node's number."""
    services: str
    everywhere: str
    iptables: str
    sysctls: tuple[str, ...]
    """The sysctls that a machine sets before it brings its interface up."""
    address_flags: tuple[str, ...] = ()
    """Extra flags for `ip address add`."""

    @property
    def api_service_address(self) -> str:
        return str(ip_network(self.services)[1])

    @property
    def dns_address(self) -> str:
        return str(ip_network(self.services)[10])

    def address_of(self, machine: str) -> str:
        """Returns the bridge address of `host`, `cp` or a node."""
        return str(ip_network(self.machines)[_place_of(machine)])

    def card_of(self, machine: str) -> tuple[str, ...]:
        """Returns the `ip address add` arguments for the machine's interface."""
        length = ip_network(self.machines).prefixlen
        return (f"{self.address_of(machine)}/{length}", *self.address_flags)

    def pods_of(self, node: str) -> str:
        """Returns the node's pod CIDR."""
        return self.node_pods.format(_number_of(node))

    def blocks_of(self, machine: str) -> list[str]:
        """Returns a machine's source addresses: its own address and, for a node, its pod CIDR."""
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
    """Returns the network for `IPv4` or `IPv6`. Raises ClusterError for any other name."""
    for network in (IPV4, IPV6):
        if network.family == family:
            return network
    raise ClusterError(f"BITEBYTE_CLUSTER_FAMILY is IPv4 or IPv6, not {family}")


def in_url(address: str) -> str:
    """Formats an IP address as the host part of a URL."""
    return f"[{address}]" if ":" in address else address


def node_names(count: int) -> list[str]:
    """Returns `node1`, `node2` and so on. A node's addresses are derived from its number."""
    return [f"node{number}" for number in range(1, count + 1)]


def hardware_address_of(machine: str) -> str:
    """Returns a MAC address that is stable across reboots, since neighbours cache it for 30 s."""
    return f"02:bb:00:00:00:{_place_of(machine):02x}"


def _place_of(machine: str) -> int:
    return {"host": 1, CONTROL_PLANE: 2}.get(machine) or 10 + _number_of(machine)


def _number_of(node: str) -> int:
    number = int(node.removeprefix("node"))
    assert 1 <= number <= NODES_MAX, f"{node} has no place in the network"
    return number
