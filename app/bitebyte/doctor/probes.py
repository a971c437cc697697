"""Probes the local node, other machines and certificates."""

import email.utils
import socket
import time
from typing import Final

import httpx

from bitebyte.doctor.checks import judge_certificate, judge_other_clock
from bitebyte.doctor.cluster_report import ClusterReport, NotAClusterReport, parse_report
from bitebyte.doctor.findings import Finding, ok, problem, warning
from bitebyte.transport import PeerTls, SiteTls, TlsConfigError
from bitebyte.transport.tls import expiry_of

ANSWER_S_MAX: Final = 3.0
REPORT_PATH: Final = "/api/v1/cluster"
_UNREACHABLE: Final = "Check that it is running and that its firewall allows this port"


def ask_own(url: str, cluster_id: str) -> ClusterReport | None:
    """Returns the local node's report if it belongs to this cluster. The certificate is not
    verified, because the connection is local and the certificate may be for any name."""
    try:
        answer = httpx.get(url + REPORT_PATH, timeout=ANSWER_S_MAX, verify=False)
        report = parse_report(answer.json())
    except httpx.HTTPError, NotAClusterReport, ValueError:
        return None
    return report if report.cluster_id == cluster_id else None


def check_other(url: str, own: ClusterReport | None) -> list[Finding]:
    """Checks that another machine responds, agrees on the time and belongs to the same bar."""
    try:
        answer = httpx.get(url.rstrip("/") + REPORT_PATH, timeout=ANSWER_S_MAX)
        now_s = time.time()
        report = parse_report(answer.json())
        theirs = email.utils.parsedate_to_datetime(answer.headers["date"])
    except httpx.HTTPError as error:
        return [warning(url, f"no response: {error}", _UNREACHABLE)]
    except NotAClusterReport, ValueError, KeyError:
        return [warning(url, "not a BiteByte node", _UNREACHABLE)]
    findings = [judge_other_clock(url, theirs.timestamp() - now_s)]
    if own is not None and own.cluster_id != report.cluster_id:
        remedy = "Give the address of one of this bar's machines"
        findings.append(warning(url, "belongs to another bar", remedy))
    return findings


def check_peer(name: str, host: str, port: int) -> Finding:
    """Checks that a member accepts TCP connections."""
    about, address = f"member {name}", f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    try:
        socket.create_connection((host, port), timeout=ANSWER_S_MAX).close()
    except OSError as error:
        return warning(about, f"unreachable at {address}: {error.strerror or error}", _UNREACHABLE)
    return ok(about, f"reachable at {address}")


def check_certificate(name: str, files: PeerTls | SiteTls) -> Finding:
    """Checks that a certificate and its key match, and when it expires."""
    about = f"certificate ({name})"
    try:
        files.server_context()
        return judge_certificate(about, expiry_of(files.certificate_file) - time.time())
    except TlsConfigError as error:
        return problem(about, str(error), "Check the file paths")
