"""Probes the local node, other machines and certificates. `checks` interprets the readings."""

import email.utils
import socket
import time
from typing import Final

import httpx

from bitebyte.doctor.cluster_report import ClusterReport, NotAClusterReport, parse_report
from bitebyte.doctor.readings import Certificate, OtherNode, Peer
from bitebyte.transport import PeerTls, SiteTls, TlsConfigError
from bitebyte.transport.tls import expiry_of

ANSWER_S_MAX: Final = 3.0
REPORT_PATH: Final = "/api/v1/cluster"


def ask_own(url: str, cluster_id: str) -> ClusterReport | None:
    """Returns the local node's report if it belongs to this cluster. The certificate is not
    verified, because the connection is local and the certificate may be for any name."""
    try:
        answer = httpx.get(url + REPORT_PATH, timeout=ANSWER_S_MAX, verify=False)
        report = parse_report(answer.json())
    except httpx.HTTPError, NotAClusterReport, ValueError:
        return None
    return report if report.cluster_id == cluster_id else None


def ask_other(url: str) -> OtherNode:
    """Fetches another node's report and measures its clock skew."""
    try:
        answer = httpx.get(url.rstrip("/") + REPORT_PATH, timeout=ANSWER_S_MAX)
        now_s = time.time()
        report = parse_report(answer.json())
        theirs = email.utils.parsedate_to_datetime(answer.headers["date"])
    except httpx.HTTPError as error:
        return OtherNode(url, f"no response: {error}")
    except NotAClusterReport, ValueError, KeyError:
        return OtherNode(url, "not a BiteByte node")
    return OtherNode(url, None, ahead_s=theirs.timestamp() - now_s, report=report)


def reach(name: str, host: str, port: int) -> Peer:
    """Checks that a member accepts TCP connections."""
    address = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    try:
        socket.create_connection((host, port), timeout=ANSWER_S_MAX).close()
    except OSError as error:
        return Peer(name, address, error.strerror or str(error))
    return Peer(name, address, None)


def read_certificate(name: str, files: PeerTls | SiteTls) -> Certificate:
    """Checks that a certificate and its key match, and reads the time left until it expires."""
    try:
        files.server_context()
        left_s = expiry_of(files.certificate_file) - time.time()
    except TlsConfigError as error:
        return Certificate(name, 0.0, str(error))
    return Certificate(name, left_s, None)
