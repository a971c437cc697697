"""Assigns user IDs to pods as OpenShift does, on plain Kubernetes.

OpenShift's `restricted-v2` constraint gives each pod without an ID one from the namespace's range
and rejects other IDs; CRI-O adds the ID to /etc/passwd. Here a webhook does both.
"""

import base64
import json
import ssl
import threading
from collections.abc import Generator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Final

from bitebyte_cluster.commands import run
from bitebyte_cluster.network import IPV6
from bitebyte_e2e.k8s.api import Json
from bitebyte_e2e.k8s.session import Kubernetes

USER_ID: Final = 1_000_650_000
_NAME: Final = "given-ids"
_PASSWD: Final = f"{USER_ID}:x:{USER_ID}:0:{USER_ID} user:/tmp:/sbin/nologin\n"


def _admitted(pod: Json) -> Json:
    """Returns the admission response for a pod spec."""
    containers = [*pod.get("initContainers", ()), *pod["containers"]]
    named = {key for part in (pod, *containers) for key in part.get("securityContext", ())}
    if own := named & {"runAsUser", "fsGroup"}:
        return {"allowed": False, "status": {"message": f"{own} is not of the namespace's range"}}
    pod["securityContext"]["fsGroup"] = USER_ID
    pod.setdefault("volumes", []).append({"name": _NAME, "configMap": {"name": _NAME}})
    for container in containers:
        container["securityContext"]["runAsUser"] = USER_ID
        mount = {"name": _NAME, "mountPath": "/etc/passwd", "subPath": "passwd"}
        container.setdefault("volumeMounts", []).append(mount)
    patch = json.dumps([{"op": "replace", "path": "/spec", "value": pod}]).encode()
    return {"allowed": True, "patchType": "JSONPatch", "patch": base64.b64encode(patch).decode()}


class _Admission(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        response = {"uid": request["uid"], **_admitted(request["object"]["spec"])}
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(review | {"response": response}).encode())

    def log_message(self, format: str, *args: object) -> None:
        """Suppresses the request log."""


def _configuration(url: str, certificate: Path, namespaces: list[str]) -> Json:
    theirs = {"key": "kubernetes.io/metadata.name", "operator": "In", "values": namespaces}
    pods = {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"]}
    webhook = {
        "name": f"{_NAME}.bitebyte.test",
        "clientConfig": {
            "url": url,
            "caBundle": base64.b64encode(certificate.read_bytes()).decode(),
        },
        "rules": [{"operations": ["CREATE"], **pods}],
        "namespaceSelector": {"matchExpressions": [theirs]},
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
    }
    return {
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "MutatingWebhookConfiguration",
        "metadata": {"name": _NAME},
        "webhooks": [webhook],
    }


@contextmanager
def assigned_user_ids(
    kubernetes: Kubernetes, namespaces: list[str], folder: Path
) -> Generator[None]:
    """Runs the webhook, so that new pods in these namespaces run as USER_ID in group 0."""
    address = kubernetes.paths.network.address_of("host")
    assert kubernetes.paths.network is not IPV6, "the webhook listens on IPv4"
    certificate, key = folder / "webhook.crt", folder / "webhook.key"
    run(
        *("openssl", "req", "-x509", "-nodes", "-newkey", "rsa:2048", "-subj", f"/CN={_NAME}"),
        *("-addext", f"subjectAltName=IP:{address}", "-keyout", key, "-out", certificate),
    )
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    for namespace in namespaces:
        metadata = {"name": _NAME, "namespace": namespace}
        data = {"passwd": _PASSWD}
        kubernetes.api.apply(
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}
        )
    with ThreadingHTTPServer((address, 0), _Admission) as server:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever).start()
        try:
            url = f"https://{address}:{server.server_port}/"
            kubernetes.api.apply(_configuration(url, certificate, namespaces))
            yield
        finally:
            server.shutdown()
            kubernetes.api.delete("MutatingWebhookConfiguration", _NAME)
