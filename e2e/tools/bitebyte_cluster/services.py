"""Defines the command lines and configuration files of the control plane and the nodes. This
module does no I/O: machine.py writes the files and starts the services."""

import json
from dataclasses import dataclass

from bitebyte_cluster.network import CONTROL_PLANE, Network

BIN = "/run/machine/bin"
PKI = "/run/machine/pki"
OWN = "/run/machine/own"
"""The machine's folder of the state directory, as the machine sees it."""

INFRA_IMAGE = "localhost/bitebyte-infra:1"
"""The busybox image, used as the pause image and to run the add-ons' mounted binaries."""

CONTAINERD = "containerd"
KUBE_API_SERVER = "kube-apiserver"


@dataclass(frozen=True)
class Service:
    """A supervised program, which is restarted one second after it exits."""

    name: str
    command: tuple[str, ...]


def control_plane_services(network: Network, *, with_nodes: bool) -> list[Service]:
    """Returns the services of `cp`. Without nodes, these are only etcd and the API server."""
    services = [_etcd(), _api_server(network)]
    if with_nodes:
        # kube-proxy borrows a node's name, because it waits 30 s if it finds no Node object.
        proxy = _kube_proxy("node1", network, on=CONTROL_PLANE)
        services += [_controller_manager(), _scheduler(), proxy]
    return services


def _etcd() -> Service:
    data = ("--data-dir=/var/lib/etcd", "--unsafe-no-fsync", "--log-level=warn")
    return Service("etcd", (f"{BIN}/etcd", *data))


def _api_server(network: Network) -> Service:
    return Service(
        KUBE_API_SERVER,
        (
            f"{BIN}/kube-apiserver",
            "--etcd-servers=http://127.0.0.1:2379",
            f"--advertise-address={network.address_of(CONTROL_PLANE)}",
            "--secure-port=6443",
            f"--service-cluster-ip-range={network.services}",
            "--authorization-mode=Node,RBAC",
            "--enable-admission-plugins=NodeRestriction",
            "--allow-privileged",
            f"--client-ca-file={PKI}/ca.crt",
            f"--tls-cert-file={PKI}/apiserver.crt",
            f"--tls-private-key-file={PKI}/apiserver.key",
            "--service-account-issuer=https://kubernetes.default.svc",
            f"--service-account-key-file={PKI}/sa.pub",
            f"--service-account-signing-key-file={PKI}/sa.key",
            f"--kubelet-certificate-authority={PKI}/ca.crt",
            f"--kubelet-client-certificate={PKI}/admin.crt",
            f"--kubelet-client-key={PKI}/admin.key",
            "--kubelet-preferred-address-types=InternalIP",
            # Evict pods from a failed node after 30 s instead of five minutes.
            "--default-not-ready-toleration-seconds=30",
            "--default-unreachable-toleration-seconds=30",
            # Tests use the audit log to count an idle operator's writes, and to stop the operator
            # between two writes.
            f"--audit-policy-file={OWN}/audit-policy.yaml",
            f"--audit-log-path={OWN}/log/audit.log",
            "--audit-log-mode=blocking",
        ),
    )


def audit_policy() -> str:
    """Returns an audit policy that logs completed write requests, without their bodies."""
    rules = [
        {"level": "None", "resources": [{"group": "", "resources": ["events"]}]},
        {"level": "Metadata", "verbs": ["create", "update", "patch", "delete", "deletecollection"]},
        {"level": "None"},
    ]
    return json.dumps(
        {
            "apiVersion": "audit.k8s.io/v1",
            "kind": "Policy",
            "omitStages": ["RequestReceived"],
            "rules": rules,
        }
    )


def _controller_manager() -> Service:
    return Service(
        "kube-controller-manager",
        (
            f"{BIN}/kube-controller-manager",
            f"--kubeconfig={PKI}/controller-manager.kubeconfig",
            "--leader-elect=false",
            "--use-service-account-credentials",
            f"--root-ca-file={PKI}/ca.crt",
            f"--service-account-private-key-file={PKI}/sa.key",
            f"--cluster-signing-cert-file={PKI}/ca.crt",
            f"--cluster-signing-key-file={PKI}/ca.key",
            "--allocate-node-cidrs=false",
            "--node-monitor-grace-period=20s",
            "--node-monitor-period=2s",
        ),
    )


def _scheduler() -> Service:
    flags = (f"--kubeconfig={PKI}/scheduler.kubeconfig", "--leader-elect=false")
    return Service("kube-scheduler", (f"{BIN}/kube-scheduler", *flags))


def _kube_proxy(node: str, network: Network, *, on: str) -> Service:
    return Service(
        "kube-proxy",
        (
            f"{BIN}/kube-proxy",
            f"--kubeconfig={PKI}/proxy.kubeconfig",
            f"--hostname-override={node}",
            f"--bind-address={network.address_of(on)}",
            f"--cluster-cidr={network.pods}",
            "--proxy-mode=iptables",
            "--iptables-min-sync-period=200ms",
            "--iptables-localhost-nodeports=false",
            # These would set sysctls that belong to the host.
            "--conntrack-max-per-core=0",
            "--conntrack-min=0",
            "--conntrack-tcp-timeout-established=0",
            "--conntrack-tcp-timeout-close-wait=0",
        ),
    )


def node_services(node: str, network: Network) -> list[Service]:
    """Returns a node's services. containerd is first, because the kubelet needs it at startup."""
    kubelet = Service(
        "kubelet",
        (
            f"{BIN}/kubelet",
            f"--config={OWN}/kubelet.json",
            f"--kubeconfig={PKI}/{node}.kubeconfig",
            f"--hostname-override={node}",
            f"--node-ip={network.address_of(node)}",
            f"--node-labels=topology.kubernetes.io/zone=zone-{node}",
        ),
    )
    agent = (f"{BIN}/nodeagent", f"{PKI}/nodeagent.kubeconfig", node, "/var/lib/volumes")
    return [
        Service(CONTAINERD, ("containerd", "-c", f"{OWN}/containerd.toml", "--log-level", "warn")),
        kubelet,
        _kube_proxy(node, network, on=node),
        Service("nodeagent", (*agent, network.family)),
    ]


def node_files(node: str, network: Network) -> dict[str, str]:
    """Returns a node's configuration files, keyed by their path in the machine's folder."""
    return {
        "containerd.toml": _CONTAINERD_SETTINGS,
        "cni/10-pods.conflist": json.dumps(_pod_network(node, network)),
        "kubelet.json": json.dumps(_kubelet_settings(node, network)),
    }


_CONTAINERD_SETTINGS = f"""version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "{INFRA_IMAGE}"
  # Without CAP_SYS_RESOURCE nobody may lower a process' oom score.
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
    runtime_type = "io.containerd.runc.v2"
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "{OWN}/cni"
"""


def _pod_network(node: str, network: Network) -> dict[str, object]:
    """Returns a CNI configuration that routes every pod packet, so that it can be filtered."""
    addresses = {
        "type": "host-local",
        "ranges": [[{"subnet": network.pods_of(node)}]],
        "routes": [{"dst": network.everywhere}],
    }
    return {
        "cniVersion": "0.4.0",
        "name": "pods",
        "plugins": [
            {"type": "ptp", "ipMasq": False, "ipam": addresses},
            {"type": "portmap", "capabilities": {"portMappings": True}},
        ],
    }


def _kubelet_settings(node: str, network: Network) -> dict[str, object]:
    return {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        "failCgroupV1": False,
        "cgroupDriver": "cgroupfs",
        "containerRuntimeEndpoint": "unix:///run/containerd/containerd.sock",
        "authentication": {
            "anonymous": {"enabled": False},
            "webhook": {"enabled": True},
            "x509": {"clientCAFile": f"{PKI}/ca.crt"},
        },
        "authorization": {"mode": "Webhook"},
        "tlsCertFile": f"{PKI}/{node}.crt",
        "tlsPrivateKeyFile": f"{PKI}/{node}.key",
        "clusterDNS": [network.dns_address],
        "clusterDomain": "cluster.local",
        "resolvConf": "/dev/null",
        "failSwapOn": False,
        # Restart a repeatedly killed container at once, instead of backing off for minutes.
        "featureGates": {"KubeletCrashLoopBackOffMax": True},
        "crashLoopBackOff": {"maxContainerRestartPeriod": "1s"},
        "nodeLeaseDurationSeconds": 20,
        "nodeStatusUpdateFrequency": "5s",
        # Never garbage-collect images, which cannot be pulled again. Do not evict pods merely
        # because the host's disk is filling up.
        "imageGCHighThresholdPercent": 100,
        "evictionHard": {
            "memory.available": "100Mi",
            "nodefs.available": "1%",
            "imagefs.available": "1%",
        },
    }
