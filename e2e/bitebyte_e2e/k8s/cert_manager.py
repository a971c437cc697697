import base64
import json
import socket
import ssl

from cryptography import x509

from bitebyte_cluster.commands import run
from bitebyte_cluster.lifecycle import kubectl
from bitebyte_cluster.paths import Paths
from bitebyte_e2e.k8s.api import Api
from bitebyte_e2e.waiting import DEADLINE_S


def stored_certificates(api: Api, namespace: str, secret: str, key: str) -> list[x509.Certificate]:
    """Returns the certificates under one key of a Secret, or [] if the Secret is missing."""
    found = api.get("Secret", secret, namespace)
    return x509.load_pem_x509_certificates(base64.b64decode(found["data"][key])) if found else []


def served_certificate(host: str) -> bytes | None:
    """Returns the certificate that a new HTTPS connection gets. Raises OSError if it is invalid."""
    with (
        socket.create_connection((host, 443), timeout=DEADLINE_S) as plain,
        ssl.create_default_context().wrap_socket(plain, server_hostname=host) as secure,
    ):
        return secure.getpeercert(binary_form=True)


def renew(paths: Paths, namespace: str, certificate: str) -> None:
    """Requests a renewal now, by setting the condition that `cmctl renew` sets."""
    issuing = {"type": "Issuing", "status": "True", "reason": "ManuallyTriggered"}
    patch = json.dumps([{"op": "add", "path": "/status/conditions/-", "value": issuing}])
    run(
        *(*kubectl(paths), "--namespace", namespace, "patch", "certificate", certificate),
        *("--subresource=status", "--type=json", "--patch", patch),
    )
