"""A client for the nodes' admin API, over mutual TLS. All requests are idempotent.

It connects to a pod's IP address and verifies the pod's DNS name, so another pod that has inherited
the address is rejected.
"""

import asyncio
import ssl
from collections.abc import Callable, Mapping
from typing import Any, Final

import aiohttp
import msgspec

from bitebyte_operator.model.backups import BackupResponse
from bitebyte_operator.model.copies import Copy
from bitebyte_operator.model.observed import (
    ConfirmedMembers,
    Identity,
    Member,
)
from bitebyte_operator.model.steps import AddLearner, ReplaceMember
from bitebyte_operator.resources.naming import ADMIN_PORT

READ_S_MAX: Final = 2.0
"""The timeout for requests that a node serves from memory."""
CONFIRM_S_MAX: Final = 3.0
"""The timeout for a read that a majority must confirm."""
CHANGE_S_MAX: Final = 5.0
"""The timeout for committing a change. The wait blocks only this BarCluster's reconciliation."""
ROUND_TRIP_S: Final = 1.0
"""The node gets a timeout this much shorter than ours, so that its own error arrives in time."""
RESPONSE_BYTES_MAX: Final = 1024 * 1024
"""The response size limit. A member list takes a few KiB."""

_MEMBER_STATES: Final = frozenset({"voter", "learner", "leaving"})


class AdminError(Exception):
    """A request to the admin API failed."""


class AdminUnreachable(AdminError):
    """The pod did not send a valid response, or failed TLS verification."""


class AdminRefused(AdminError):
    """The cluster rejected the request and changed nothing. `code` is the problem code."""

    def __init__(self, code: str, detail: str) -> None:
        self.code = code
        self.detail = detail
        super().__init__(f"{code}: {detail}")


class AdminNotNow(AdminRefused):
    """A temporary rejection, such as `no_leader`, `node_starting` or `overloaded`."""


class AdminOutcomeUnknown(AdminError):
    """The change may have been applied, or may still be. The next observation will show."""


class PodAddress(msgspec.Struct, frozen=True):
    """A pod's address, and the DNS name that its certificate must contain."""

    ip: str
    dns_name: str
    port: int = ADMIN_PORT


class _ArchivesResponse(msgspec.Struct):
    copies: tuple[Copy, ...] | None


class _MembersResponse(msgspec.Struct):
    cluster_id: str
    term: int
    leader_id: str | None
    answered_by: str
    members: tuple[Member, ...]
    cluster_version: int

    @property
    def insiders(self) -> tuple[Member, ...]:
        return tuple(member for member in self.members if member.state in _MEMBER_STATES)


class _CertificateResponse(msgspec.Struct):
    sha256: str


class _GeneratedKeysResponse(msgspec.Struct):
    content: str


class _ReadinessResponse(msgspec.Struct):
    reasons: tuple[str, ...]


class AdminClient:
    """Sends requests to the pods of one BarCluster. The caller must close it."""

    def __init__(
        self, context: ssl.SSLContext, before_change: Callable[[], None] = lambda: None
    ) -> None:
        """`before_change` is called before each mutating request, and can abort it by raising."""
        assert context.check_hostname
        assert context.verify_mode == ssl.CERT_REQUIRED
        self._before_change = before_change
        self._context = context
        self._http: aiohttp.ClientSession | None = None

    async def close(self) -> None:
        """Closes the connections, which take 0.3 MB each. A later request opens new ones."""
        http, self._http = self._http, None
        if http is not None:
            await http.close()

    async def identity(self, pod: PodAddress) -> Identity:
        """Returns the node's identity and state. Raises AdminError."""
        return await self._get(pod, "/identity", Identity)

    async def unready_reasons(self, pod: PodAddress) -> tuple[str, ...]:
        """Returns why the node is not ready, or nothing if it is. Raises AdminError."""
        response = await self._call(
            pod, "GET", "/readyz", _ReadinessResponse, timeout_s=READ_S_MAX, also_expected=503
        )
        return response.reasons

    async def leader_seen_by(self, pod: PodAddress) -> str | None:
        """Returns the leader's id according to this node, unconfirmed. Raises AdminError."""
        response = await self._get(pod, "/members", _MembersResponse)
        return response.leader_id

    async def members_seen_by(self, pod: PodAddress) -> tuple[Member, ...]:
        """Returns the members according to this node, unconfirmed. Raises AdminError."""
        response = await self._get(pod, "/members", _MembersResponse)
        return response.insiders

    async def archives(self, pod: PodAddress) -> tuple[Copy, ...] | None:
        """Returns the lineages in the node's backup store, or None while the node is still reading
        it. Raises AdminError."""
        response = await self._get(pod, "/archives", _ArchivesResponse)
        return response.copies

    async def confirmed_members(self, leader: PodAddress) -> ConfirmedMembers:
        """Returns the membership, after a majority has confirmed the node's leadership. Raises
        AdminError, which is AdminNotNow with `no_leader` if the node is not the leader."""
        response = await self._call(
            leader,
            "GET",
            "/members",
            _MembersResponse,
            timeout_s=CONFIRM_S_MAX,
            query={"confirmed": "true"},
        )
        if response.leader_id is None or response.answered_by != response.leader_id:
            raise AdminNotNow("no_leader", "The member is no longer the leader.")
        return ConfirmedMembers(
            cluster_id=response.cluster_id,
            leader_id=response.leader_id,
            term=response.term,
            members=response.insiders,
            level=response.cluster_version,
        )

    async def bootstrap(self, pod: PodAddress, *, cluster_id: str, member_id: str) -> None:
        """Tells the node to bootstrap the cluster. Raises AdminError."""
        body = {"cluster_id": cluster_id, "member_id": member_id}
        await self._change(pod, "POST", "/bootstrap", body)

    async def add_learner(self, leader: PodAddress, new: AddLearner) -> None:
        """Adds a learner that is promoted once it has caught up. Raises AdminError."""
        await self._change(leader, "POST", "/members", {**_new_member(new), "wants_vote": True})

    async def replace_member(self, leader: PodAddress, new: ReplaceMember) -> None:
        """Adds a learner that replaces `old_id` once it has caught up. Raises AdminError."""
        await self._change(leader, "POST", f"/members/{new.old_id}/replace", _new_member(new))

    async def remove_member(self, leader: PodAddress, member_id: str) -> None:
        """Removes a member, without forcing the removal. Raises AdminError."""
        await self._change(leader, "DELETE", f"/members/{member_id}", None)

    async def transfer_leader(self, leader: PodAddress, to_id: str) -> None:
        """Transfers leadership and waits until the new leader is known. Raises AdminError."""
        await self._change(leader, "POST", "/leader/transfer", {"to": to_id})

    async def certificates(self, pod: PodAddress) -> frozenset[str]:
        """Returns the `CertificateSet.pod_digest` of each loaded leaf. Raises AdminError."""
        used = await self._get(pod, "/certificates", dict[str, _CertificateResponse])
        return frozenset(one.sha256 for one in used.values())

    async def generated_keys(self, pod: PodAddress) -> str:
        """Returns the generated key file as the node last read it, or "". Raises AdminError."""
        response = await self._get(pod, "/generated-keys", _GeneratedKeysResponse)
        return response.content

    async def back_up(self, pod: PodAddress, key: str, store: str, attempt: int) -> BackupResponse:
        """Starts the backup with this key, or returns its progress. Raises AdminError."""
        self._before_change()
        body = {"store": store, "attempt": attempt}
        return await self._call(
            pod, "PUT", f"/backups/{key}", BackupResponse, timeout_s=READ_S_MAX, body=body
        )

    async def _get[T](self, pod: PodAddress, path: str, response_type: type[T]) -> T:
        return await self._call(pod, "GET", path, response_type, timeout_s=READ_S_MAX)

    async def _change(
        self, pod: PodAddress, method: str, path: str, body: Mapping[str, object] | None
    ) -> None:
        self._before_change()
        await self._call(
            pod, method, path, msgspec.Raw, timeout_s=CHANGE_S_MAX, body=body, is_change=True
        )

    async def _call[T](
        self,
        pod: PodAddress,
        method: str,
        path: str,
        response_type: type[T],
        *,
        timeout_s: float,
        query: Mapping[str, str] | None = None,
        body: Mapping[str, object] | None = None,
        is_change: bool = False,
        also_expected: int | None = None,
    ) -> T:
        parameters = dict(query or {})
        if is_change or query:
            parameters["timeout_s"] = f"{timeout_s - ROUND_TRIP_S:.1f}"
        try:
            async with asyncio.timeout(timeout_s):
                status, content = await self._send(pod, method, path, parameters, body)
        except (aiohttp.ClientError, OSError) as error:
            text = f"{pod.dns_name}: {str(error) or f'no answer within {timeout_s:g} s'}"
            may_have_arrived = is_change and not isinstance(error, aiohttp.ClientConnectorError)
            if may_have_arrived:
                raise AdminOutcomeUnknown(text) from error
            raise AdminUnreachable(text) from error
        if status >= 300 and status != also_expected:
            raise _error_of(status, content, pod)
        try:
            return msgspec.json.decode(content, type=response_type)
        except msgspec.DecodeError as error:
            raise AdminUnreachable(
                f"{pod.dns_name}: invalid admin API response: {error}"
            ) from error

    async def _send(
        self,
        pod: PodAddress,
        method: str,
        path: str,
        query: Mapping[str, str],
        body: Mapping[str, object] | None,
    ) -> tuple[int, bytes]:
        if self._http is None:
            self._http = aiohttp.ClientSession()
        host = f"[{pod.ip}]" if ":" in pod.ip else pod.ip
        async with self._http.request(
            method,
            f"https://{host}:{pod.port}/admin/v1{path}",
            params=query,
            json=body,
            ssl=self._context,
            server_hostname=pod.dns_name,
            allow_redirects=False,
            middlewares=() if method == "GET" else (_without_retries,),
        ) as response:
            content = bytearray()
            async for chunk in response.content.iter_any():
                content += chunk
                if len(content) > RESPONSE_BYTES_MAX:
                    raise aiohttp.ClientPayloadError("the response is too large")
            return response.status, bytes(content)


def _new_member(step: AddLearner | ReplaceMember) -> dict[str, object]:
    return {"id": step.member_id, "name": step.name, "peer_address": step.peer_address or ""}


async def _without_retries(
    request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    """Stops aiohttp from retrying after a broken connection, which would hide the first attempt."""
    try:
        return await send(request)
    except aiohttp.ClientConnectorError:
        raise
    except aiohttp.ClientConnectionError as error:
        raise aiohttp.ClientError(str(error)) from error


def _error_of(status: int, content: bytes, pod: PodAddress) -> AdminError:
    try:
        problem: Any = msgspec.json.decode(content)
        code, detail = str(problem["code"]), str(problem.get("detail", ""))
    except msgspec.DecodeError, KeyError, TypeError, AttributeError:
        return AdminUnreachable(f"{pod.dns_name}: HTTP {status} without problem details")
    if code in ("outcome_unknown", "internal_error"):
        return AdminOutcomeUnknown(f"{pod.dns_name}: {detail}")
    if status >= 500:
        return AdminNotNow(code, detail)
    return AdminRefused(code, detail)
