"""A real Kubernetes API server and etcd on loopback, without controllers or kubelets.

Schemas, validation rules, admission policies, RBAC, server-side apply and watches are real. Nothing
creates pods, so tests use `fake_kubelets`.
"""

import contextlib
import datetime
import ipaddress
import os
import ssl
import subprocess
import threading
from collections.abc import Generator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import yaml
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

VALID_FOR = datetime.timedelta(days=2)

_AUDIT_POLICY = """
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    userGroups: [system:apiserver, system:masters]
    verbs: [get, list, watch]
  - level: Metadata
"""


class ApiError(Exception):
    def __init__(self, status: int, reason: str, message: str) -> None:
        self.status = status
        self.reason = reason
        self.message = message
        super().__init__(f"{status} {reason}: {message}")


@dataclass(frozen=True)
class Credentials:
    """A client certificate. Its common name is the user, and its organisations are the groups."""

    certificate_file: Path
    key_file: Path


class ApiServer:
    """A running API server. Requests are made as an administrator by default."""

    def __init__(
        self, url: str, folder: Path, authority: CertificateAuthority, etcd_url: str
    ) -> None:
        self._etcd_url = etcd_url
        self.url = url
        self.folder = folder
        self.audit_log = folder / "audit.log"
        self.authority = authority
        self._clients: dict[tuple[str, int], httpx.Client] = {}

    def client(
        self, user: str = "admin", groups: tuple[str, ...] = ("system:masters",)
    ) -> httpx.Client:
        # One client per thread, because a shared pool can close a connection that is in use.
        key = (user, threading.get_ident())
        known = self._clients.get(key)
        if known is None:
            credentials = self.credentials(user, groups)
            context = ssl.create_default_context(cafile=str(self.authority.certificate_file))
            # Python 3.13 would reject these minimal certificates, which have no key identifiers.
            context.verify_flags &= ~ssl.VERIFY_X509_STRICT
            context.load_cert_chain(credentials.certificate_file, credentials.key_file)
            known = httpx.Client(base_url=self.url, verify=context, timeout=DEADLINE_S)
            self._clients[key] = known
        return known

    def credentials(self, user: str, groups: tuple[str, ...] = ()) -> Credentials:
        """Returns the user's certificate, which is issued on first use."""
        return self.authority.leaf(user, groups)

    def kubeconfig(self, user: str, groups: tuple[str, ...] = (), namespace: str = "") -> Path:
        credentials = self.credentials(user, groups)
        path = self.folder / f"{_file_name(user)}.kubeconfig"
        cluster = {
            "server": self.url,
            "certificate-authority": str(self.authority.certificate_file),
        }
        known = {
            "client-certificate": str(credentials.certificate_file),
            "client-key": str(credentials.key_file),
        }
        context = {"cluster": "here", "user": "me", "namespace": namespace or "default"}
        path.write_text(
            yaml.safe_dump(
                {
                    "apiVersion": "v1",
                    "kind": "Config",
                    "current-context": "here",
                    "clusters": [{"name": "here", "cluster": cluster}],
                    "users": [{"name": "me", "user": known}],
                    "contexts": [{"name": "here", "context": context}],
                }
            )
        )
        return path

    def call(
        self,
        method: str,
        path: str,
        body: object = None,
        *,
        user: str | None = None,
        content_type: str = "application/json",
        **query: str,
    ) -> dict[str, Any]:
        """Sends a request and returns the decoded response. Raises ApiError."""
        client = self.client() if user is None else self.client(user, _groups_of(user))
        text = yaml.dump(body, Dumper=yaml.CSafeDumper) if content_type.endswith("yaml") else None
        answer = client.request(
            method,
            path,
            params={key: value for key, value in query.items() if value},
            headers={"Content-Type": content_type},
            content=text,
            json=body if text is None and body is not None else None,
        )
        is_json = answer.headers.get("Content-Type", "").startswith("application/json")
        told: dict[str, Any] = answer.json() if is_json else {"message": answer.text}
        if answer.status_code >= 400:
            raise ApiError(answer.status_code, told.get("reason", ""), told.get("message", ""))
        return told

    def apply(
        self, path: str, manifest: Mapping[str, Any], *, manager: str = "test", **options: str
    ) -> dict[str, Any]:
        return self.call(
            "PATCH",
            path,
            manifest,
            content_type="application/apply-patch+yaml",
            fieldManager=manager,
            force="true",
            **options,
        )

    def find(self, path: str) -> dict[str, Any] | None:
        try:
            return self.call("GET", path)
        except ApiError as error:
            if error.status == 404:
                return None
            raise

    def revision(self) -> str:
        """Returns etcd's revision, which every change to any object raises. A list of ConfigMaps
        reports it, because they bypass the watch cache."""
        return self.call("GET", "/api/v1/namespaces/none/configmaps")["metadata"]["resourceVersion"]

    def forget_before(self, resource_version: str) -> None:
        """Compacts etcd, as Kubernetes does every five minutes. Older lists and watches of
        ConfigMaps then expire. Other kinds are still served from the watch cache."""
        asked = {"revision": resource_version}
        httpx.post(
            f"{self._etcd_url}/v3/kv/compaction", json=asked, timeout=DEADLINE_S
        ).raise_for_status()

    def close(self) -> None:
        for client in self._clients.values():
            client.close()


class CertificateAuthority:
    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._key = ec.generate_private_key(ec.SECP256R1())
        self._name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "api server of a test")])
        self.certificate_file = folder / "ca.crt"
        built = (
            self._started(self._name, self._key.public_key())
            .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
            .sign(self._key, hashes.SHA256())
        )
        self.certificate_file.write_bytes(built.public_bytes(serialization.Encoding.PEM))

    def leaf(self, user: str, groups: tuple[str, ...] = ()) -> Credentials:
        """Returns the files of a client and server certificate that is valid for 127.0.0.1."""
        made = Credentials(
            self._folder / f"{_file_name(user)}.crt", self._folder / f"{_file_name(user)}.key"
        )
        if made.certificate_file.exists():
            return made
        certificate, key = self.issue(user, groups)
        made.certificate_file.write_bytes(certificate)
        made.key_file.write_bytes(key)
        return made

    def issue(
        self,
        user: str,
        groups: tuple[str, ...],
        end: datetime.datetime | None = None,
        address: str = "127.0.0.1",
    ) -> tuple[bytes, bytes]:
        """Issues a certificate, and returns it with its key in PEM format."""
        key = ec.generate_private_key(ec.SECP256R1())
        attributes = [x509.NameAttribute(NameOID.ORGANIZATION_NAME, group) for group in groups]
        attributes.append(x509.NameAttribute(NameOID.COMMON_NAME, user))
        usages = [ExtendedKeyUsageOID.CLIENT_AUTH, ExtendedKeyUsageOID.SERVER_AUTH]
        names = [x509.IPAddress(ipaddress.ip_address(address)), x509.DNSName("localhost")]
        built = (
            self._started(x509.Name(attributes), key.public_key(), end)
            .add_extension(x509.SubjectAlternativeName(names), critical=False)
            .add_extension(x509.ExtendedKeyUsage(usages), critical=False)
            .sign(self._key, hashes.SHA256())
        )
        return built.public_bytes(serialization.Encoding.PEM), _pem(key)

    def _started(
        self,
        subject: x509.Name,
        public_key: ec.EllipticCurvePublicKey,
        end: datetime.datetime | None = None,
    ) -> x509.CertificateBuilder:
        begin = datetime.datetime.fromtimestamp(0, datetime.UTC)
        begin += datetime.timedelta(seconds=int(self._folder.stat().st_ctime) - 3600)
        return (
            x509.CertificateBuilder()
            .subject_name(subject)
            .issuer_name(self._name)
            .public_key(public_key)
            .serial_number(x509.random_serial_number())
            .not_valid_before(begin)
            .not_valid_after(end or begin + VALID_FOR)
        )


@contextlib.contextmanager
def running_api_server(folder: Path, programs: Mapping[str, Path]) -> Generator[ApiServer]:
    """Runs etcd and an API server, with their logs in `folder`. `programs` holds the binaries of
    the test cluster's `apiserver` level."""
    authority = CertificateAuthority(folder)
    etcd_client, etcd_peer, port = free_ports(3)
    with contextlib.ExitStack() as stack:
        etcd_url = f"http://127.0.0.1:{etcd_client}"
        peer_url = f"http://127.0.0.1:{etcd_peer}"
        stack.enter_context(
            _running(
                folder / "etcd.log",
                [
                    programs["etcd"],
                    f"--data-dir={folder / 'etcd'}",
                    "--unsafe-no-fsync",
                    f"--listen-client-urls={etcd_url}",
                    f"--advertise-client-urls={etcd_url}",
                    f"--listen-peer-urls={peer_url}",
                    f"--initial-advertise-peer-urls={peer_url}",
                    f"--initial-cluster=default={peer_url}",
                ],
            )
        )
        process = stack.enter_context(
            _running(
                folder / "kube-apiserver.log",
                [
                    programs["kube-apiserver"],
                    *_api_server_options(folder, authority, etcd_url=etcd_url, port=port),
                ],
            )
        )
        server = ApiServer(f"https://127.0.0.1:{port}", folder, authority, etcd_url)
        stack.callback(server.close)
        wait_until(
            lambda: _is_ready(server, process),
            what=f"the API server is ready ({folder / 'kube-apiserver.log'})",
        )
        yield server


def _api_server_options(
    folder: Path, authority: CertificateAuthority, *, etcd_url: str, port: int
) -> list[str]:
    policy = folder / "audit-policy.yaml"
    policy.write_text(_AUDIT_POLICY)
    tokens = ec.generate_private_key(ec.SECP256R1())
    token_key = folder / "tokens.key"
    token_key.write_bytes(_pem(tokens))
    own = authority.leaf("kube-apiserver")
    return [
        f"--etcd-servers={etcd_url}",
        "--bind-address=127.0.0.1",
        f"--secure-port={port}",
        f"--tls-cert-file={own.certificate_file}",
        f"--tls-private-key-file={own.key_file}",
        f"--client-ca-file={authority.certificate_file}",
        "--authorization-mode=RBAC",
        "--service-cluster-ip-range=10.201.0.0/16",
        "--service-account-issuer=https://kubernetes.default.svc",
        f"--service-account-key-file={token_key}",
        f"--service-account-signing-key-file={token_key}",
        "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
        # No controller creates the default ServiceAccounts that this plugin requires.
        "--disable-admission-plugins=ServiceAccount",
        "--watch-cache-sizes=configmaps#0",  # see `forget_before`
        "--endpoint-reconciler-type=none",
        f"--audit-policy-file={policy}",
        f"--audit-log-path={folder / 'audit.log'}",
        "--audit-log-mode=blocking",
        "--audit-log-maxsize=100000",  # In MB. Tests count its lines, so it must not rotate.
    ]


def _is_ready(server: ApiServer, process: subprocess.Popen[bytes]) -> bool:
    assert process.poll() is None, f"the API server ended: see {server.folder}"
    try:
        ready = server.client().get("/readyz").status_code == 200
        return ready and server.client().get("/api/v1/namespaces/default").status_code == 200
    except httpx.TransportError:
        return False


@contextlib.contextmanager
def _running(log_file: Path, command: list[str | Path]) -> Generator[subprocess.Popen[bytes]]:
    with log_file.open("wb") as log:
        process = subprocess.Popen(
            [str(word) for word in command],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=subprocess.STDOUT,
            # Several of these run at once, and both settings save CPU.
            env=os.environ | {"GOGC": "200", "GOMAXPROCS": "1"},
            start_new_session=True,
        )
    try:
        yield process
    finally:
        process.kill()  # Its data is discarded, and a graceful shutdown takes seconds.
        process.wait()


def _groups_of(user: str) -> tuple[str, ...]:
    """Returns the groups that Kubernetes derives from a ServiceAccount's user name."""
    if not user.startswith("system:serviceaccount:"):
        return ()
    namespace = user.split(":")[2]
    return (
        "system:serviceaccounts",
        f"system:serviceaccounts:{namespace}",
        "system:authenticated",
    )


def _pem(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.TraditionalOpenSSL,
        serialization.NoEncryption(),
    )


def _file_name(user: str) -> str:
    return user.replace(":", "_")
