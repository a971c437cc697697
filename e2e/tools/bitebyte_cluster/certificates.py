"""Creates the cluster's certificate authority and one certificate per component."""

import base64
import json
from functools import partial
from pathlib import Path

from bitebyte_cluster.commands import run
from bitebyte_cluster.network import CONTROL_PLANE, Network, in_url

_VALID_DAYS = "30"
"""Short validity is enough, because a test cluster runs for only hours."""
_API_SERVER_NAMES = ",".join(
    (
        "DNS:localhost",
        "DNS:kubernetes",
        "DNS:kubernetes.default",
        "DNS:kubernetes.default.svc",
        "DNS:kubernetes.default.svc.cluster.local",
        "IP:127.0.0.1",
    )
)


def issue_all(folder: Path, nodes: list[str], network: Network) -> None:
    """Creates any missing files: the CA, the service account signing key, and NAME.key, NAME.crt
    and NAME.kubeconfig for each component."""
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o700)
    if not (folder / "sa.pub").exists():
        _make_authority(folder)
    address = network.address_of(CONTROL_PLANE)
    issue = partial(_issue, folder, f"https://{in_url(address)}:6443")
    names = f"{_API_SERVER_NAMES},IP:{address},IP:{network.api_service_address}"
    issue("apiserver", "/CN=kube-apiserver", names)
    issue("admin", "/O=system:masters/CN=admin")
    issue("controller-manager", "/CN=system:kube-controller-manager")
    issue("scheduler", "/CN=system:kube-scheduler")
    issue("proxy", "/CN=system:kube-proxy")
    issue("nodeagent", "/CN=nodeagent")
    for node in nodes:
        names = f"DNS:{node},IP:{network.address_of(node)}"
        issue(node, f"/O=system:nodes/CN=system:node:{node}", names)


def _make_authority(folder: Path) -> None:
    """Creates a CA with no key usage, as many clusters do, so a client that requires one fails."""
    _make_key(folder / "ca.key")
    run(
        *("openssl", "req", "-x509", "-new", "-key", folder / "ca.key", "-days", _VALID_DAYS),
        *("-subj", "/CN=bitebyte-test-cluster", "-out", folder / "ca.crt"),
    )
    _make_key(folder / "sa.key")
    run("openssl", "ec", "-in", folder / "sa.key", "-pubout", "-out", folder / "sa.pub")


def _make_key(path: Path) -> None:
    run("openssl", "ecparam", "-name", "prime256v1", "-genkey", "-noout", "-out", path)


def _issue(folder: Path, url: str, name: str, subject: str, names: str = "") -> None:
    kubeconfig = folder / f"{name}.kubeconfig"
    if kubeconfig.exists():
        return
    key, certificate, request, extensions = (
        folder / f"{name}.{suffix}" for suffix in ("key", "crt", "csr", "ext")
    )
    _make_key(key)
    extensions.write_text(
        "extendedKeyUsage=clientAuth,serverAuth\n" + (f"subjectAltName={names}\n" if names else "")
    )
    run("openssl", "req", "-new", "-key", key, "-subj", subject, "-out", request)
    run(
        *("openssl", "x509", "-req", "-in", request, "-days", _VALID_DAYS, "-out", certificate),
        *("-CA", folder / "ca.crt", "-CAkey", folder / "ca.key", "-CAcreateserial"),
        *("-extfile", extensions),
    )
    kubeconfig.write_text(_kubeconfig(url, folder / "ca.crt", certificate, key))


def _kubeconfig(url: str, authority: Path, certificate: Path, key: Path) -> str:
    def encoded(path: Path) -> str:
        return base64.b64encode(path.read_bytes()).decode()

    server = {
        "server": url,
        "certificate-authority-data": encoded(authority),
    }
    user = {"client-certificate-data": encoded(certificate), "client-key-data": encoded(key)}
    return json.dumps(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "bitebyte",
            "clusters": [{"name": "bitebyte", "cluster": server}],
            "users": [{"name": "user", "user": user}],
            "contexts": [
                {"name": "bitebyte", "context": {"cluster": "bitebyte", "user": "user"}},
            ],
        },
        indent=1,
    )
