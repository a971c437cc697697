"""Sends all API server requests except watches, through the official Kubernetes client.

Objects are plain dictionaries, so the client's generated API groups are never loaded. Every request
has a timeout, and every failure is a `KubeError`. Only requests that the API server rejected
without processing them are retried here; the reconcile loop retries the rest.
"""

import asyncio
import contextlib
from collections.abc import Callable
from typing import ClassVar, Final, NamedTuple
from urllib.parse import quote

import aiohttp
import msgspec
from kubernetes.aio.client import ApiClient, ApiException, Configuration
from kubernetes.aio.dynamic.client import DynamicClient

from bitebyte_operator import __version__
from bitebyte_operator.connection.info import Connection, NoConnection
from bitebyte_operator.connection.login import Login
from bitebyte_operator.model.object_version import ObjectVersion
from bitebyte_operator.resources.naming import CLUSTER_SCOPED_KINDS, FIELD_MANAGER, KINDS, Manifest

CALL_S_MAX: Final = 5.0
"""The request timeout: ample for a healthy API server, and shorter than the Lease's deadline."""
CONNECTIONS_MAX: Final = 8
"""A small pool is enough: each connection takes 0.3 MB, and responses take milliseconds."""
ATTEMPTS_MAX: Final = 3
"""The attempts after 401 or 429 responses. At one a second, the last is still within the
timeout."""
RETRY_AFTER_S_MIN: Final = 1.0
"""The minimum wait after a 429, also used if it has no Retry-After."""
RETRY_AFTER_S_MAX: Final = 60.0
"""An API server asks for at most 32 s. A proxy that asks for hours must not stop all repairs."""
LIST_PAGE_MAX: Final = 500
"""The page size, which is the same as kubectl's."""
LIST_PAGES_MAX: Final = 20
"""The page limit for one list, including restarts. A cluster has only about a dozen objects of a
kind, but pages can be short or even empty."""

_METHODS: Final = {"list": "get", "create": "post", "update": "put", "apply": "patch"}
"""The HTTP method of each verb that is not named after it."""
_APPLY: Final = {"content_type": "application/apply-patch+yaml", "force_conflicts": True}

CallCounter = Callable[[str, str, str, float], None]
"""A callback that receives each request's verb, resource, outcome and duration in seconds."""


def ignore_call(verb: str, resource: str, outcome: str, duration_s: float) -> None:
    """The default `CallCounter`, which does nothing."""


class KubeError(Exception):
    """A request to the API server failed."""

    outcome: ClassVar = "unavailable"
    """The `outcome` label for metrics."""


class KubeUnavailable(KubeError):
    """The API server timed out, failed or is overloaded. The request may have taken effect."""


class KubeExpired(KubeUnavailable):
    """A paginated list's continue token has expired."""


class KubeConflict(KubeError):
    """A precondition failed because the object was changed or replaced concurrently."""

    outcome = "conflict"


class KubeAlreadyExists(KubeConflict):
    """An object with that name already exists."""


class KubeRefused(KubeError):
    """The API server rejected the request, and would reject a retry: it violates a schema, an
    immutable field or an admission policy. The message is the server's."""

    outcome = "refused"


class KubeForbidden(KubeRefused):
    """The operator lacks the RBAC permission."""

    outcome = "forbidden"


class KubeNotFound(KubeError):
    """The object or resource does not exist."""

    outcome = "not_found"


class _Target(NamedTuple):
    """One object or, if `name` is empty, all objects of a kind in a namespace."""

    kind: str
    namespace: str
    name: str = ""
    subresource: str = ""

    @property
    def plural(self) -> str:
        """The resource's plural name, including any subresource."""
        return f"{KINDS[self.kind][2]}/{self.subresource}".removesuffix("/")

    @property
    def path(self) -> str:
        """The path, URL-encoded because the client does not encode it."""
        group, version, plural = KINDS[self.kind]
        parts = ["apis" if group else "api", group, version]
        if self.namespace and self.kind not in CLUSTER_SCOPED_KINDS:
            parts += ["namespaces", self.namespace]
        parts += [plural, self.name, self.subresource]
        return "/".join(quote(part, safe="") for part in parts if part)


class _Clients:
    """Keeps one client per credential, because connections are bound to a client certificate."""

    def __init__(self) -> None:
        self._newest: tuple[Connection, ApiClient] | None = None
        self._retired: list[tuple[float, ApiClient]] = []
        """Superseded clients, each with the time by which its last request will have finished."""

    async def of(self, connection: Connection, now_s: float) -> DynamicClient:
        while self._retired and self._retired[0][0] < now_s:
            await self._retired.pop(0)[1].close()
        if self._newest is None or self._newest[0] != connection:
            if self._newest is not None:
                self._retired.append((now_s + CALL_S_MAX, self._newest[1]))
            self._newest = (connection, _client_of(connection))
        return DynamicClient(self._newest[1])

    async def close(self) -> None:
        for _, client in filter(None, (self._newest, *self._retired)):
            await client.close()


class Kube:
    """An API server client, bound to the event loop that created it. The caller must close it."""

    def __init__(self, login: Login, count_call: CallCounter = ignore_call) -> None:
        self._login = login
        self._count_call = count_call
        self.before_write: Callable[[], None] = lambda: None
        """Called before each mutating request. It can abort the request by raising."""
        self._monotonic = asyncio.get_running_loop().time
        self._clients = _Clients()
        self._not_before_s: dict[str, float] = {}
        """The backoff after a 429, per resource: a server with one cold cache serves the rest."""

    async def close(self) -> None:
        await self._clients.close()

    async def get(self, kind: str, namespace: str, name: str) -> Manifest | None:
        """Reads the object without a cache. Returns None if it does not exist."""
        try:
            return await self._call("get", _Target(kind, namespace, name))
        except KubeNotFound:
            return None

    async def list(
        self, kind: str, namespace: str, *, selector: str = "", fields: str | None = None
    ) -> list[Manifest]:
        """Returns a consistent snapshot of all matching objects. It never returns a partial list,
        because missing objects would be treated as deleted. `fields` is a field selector."""
        target = _Target(kind, namespace)
        found: list[Manifest] = []
        token: str | None = None
        for _ in range(LIST_PAGES_MAX):
            try:
                page = await self._call(
                    "list",
                    target,
                    label_selector=selector,
                    field_selector=fields,
                    limit=LIST_PAGE_MAX,
                    _continue=token,
                )
            except KubeExpired:
                found, token = [], None
                continue
            found += page["items"]
            token = page.get("metadata", {}).get("continue")
            if not token:
                return found
        raise KubeUnavailable(f"list {target.path}: still incomplete after {LIST_PAGES_MAX} pages")

    async def apply(self, manifest: Manifest, *, is_dry_run: bool = False) -> Manifest:
        """Performs a forced server-side apply. Any `metadata.resourceVersion` is a precondition."""
        dry_run = "All" if is_dry_run else None
        return await self._write("apply", _target_of(manifest), manifest, dry_run=dry_run, **_APPLY)

    async def apply_status(self, manifest: Manifest) -> Manifest:
        """Performs a forced server-side apply on the `status` subresource."""
        target = _target_of(manifest)._replace(subresource="status")
        return await self._write("apply", target, manifest, **_APPLY)

    async def create(self, manifest: Manifest) -> Manifest:
        """Creates the object. Raises KubeAlreadyExists if the name is taken."""
        target = _Target(manifest["kind"], manifest["metadata"]["namespace"])
        return await self._write("create", target, manifest)

    async def replace(self, manifest: Manifest) -> Manifest:
        """Replaces the whole object, provided that `metadata.resourceVersion` still matches."""
        return await self._write("update", _target_of(manifest), manifest)

    async def merge(self, kind: str, namespace: str, name: str, change: Manifest) -> Manifest:
        """Sends a JSON merge patch, for fields that have other writers too. Include
        `metadata.resourceVersion` and `uid` in `change` as preconditions."""
        target = _Target(kind, namespace, name)
        return await self._write(
            "patch", target, change, content_type="application/merge-patch+json"
        )

    async def delete(
        self,
        kind: str,
        namespace: str,
        version: ObjectVersion,
        *,
        orphans: bool = False,
        is_forced: bool = False,
    ) -> None:
        """Deletes the object, if it exists, and its dependents unless `orphans` is set. `is_forced`
        does not wait for the kubelet. Raises KubeConflict if the uid or resource version differs.
        """
        options = {
            "apiVersion": "v1",
            "kind": "DeleteOptions",
            "propagationPolicy": "Orphan" if orphans else "Background",
            **({"gracePeriodSeconds": 0} if is_forced else {}),
            "preconditions": version.preconditions,
        }
        target = _Target(kind, namespace, version.name)
        with contextlib.suppress(KubeNotFound):
            await self._call("delete", target, body=options)

    async def _write(
        self, verb: str, target: _Target, body: Manifest, **options: object
    ) -> Manifest:
        return await self._call(verb, target, body=body, field_manager=FIELD_MANAGER, **options)

    async def _call(self, verb: str, target: _Target, **options: object) -> Manifest:
        began_s = self._monotonic()

        def count(outcome: str) -> None:
            rbac_verb = "patch" if verb == "apply" else verb
            self._count_call(rbac_verb, target.plural, outcome, self._monotonic() - began_s)

        try:
            response = await self._send_with_retries(
                verb, target, options, deadline_s=began_s + CALL_S_MAX
            )
        except KubeError as error:
            count(error.outcome)
            raise
        count("ok")
        return response

    async def _send_with_retries(
        self, verb: str, target: _Target, options: dict[str, object], *, deadline_s: float
    ) -> Manifest:
        what, last_rejection = f"{verb} {target.path}", ""
        for _ in range(ATTEMPTS_MAX):
            await self._wait_for_backoff(target, what, deadline_s)
            connection = await self._connection(what, deadline_s)
            try:
                async with asyncio.timeout_at(deadline_s):
                    return await self._send(connection, verb, target, options)
            except ApiException as error:
                if error.status == 401:
                    self._login.note_refusal(connection)
                    last_rejection = f"401 the credential from {connection.source} was rejected"
                elif error.status == 429:
                    self._record_throttling(target, (error.headers or {}).get("Retry-After", ""))
                    last_rejection = "429 the API server is overloaded"
                else:
                    raise _error_of(error.status or 0, error.body or "", what) from None
            except TimeoutError:
                raise KubeUnavailable(f"{what}: no response within {CALL_S_MAX:g} s") from None
            except (aiohttp.ClientError, OSError) as error:
                raise KubeUnavailable(f"{what}: {error}") from error
            except msgspec.DecodeError as error:
                raise KubeUnavailable(f"{what}: the response is not JSON: {error}") from error
        raise KubeUnavailable(f"{what}: {last_rejection}")

    def _record_throttling(self, target: _Target, retry_after: str) -> None:
        retry_after_s = float(retry_after) if retry_after.isdecimal() else 0.0
        until_s = self._monotonic() + min(max(retry_after_s, RETRY_AFTER_S_MIN), RETRY_AFTER_S_MAX)
        self._not_before_s[target.plural] = max(until_s, self._not_before_s.get(target.plural, 0.0))

    async def _wait_for_backoff(self, target: _Target, what: str, deadline_s: float) -> None:
        """Waits out a 429 backoff. Fails at once if that would exceed the request's deadline."""
        until_s = self._not_before_s.get(target.plural, 0.0)
        left_s = until_s - self._monotonic()
        if until_s >= deadline_s:
            raise KubeUnavailable(
                f"{what}: 429 throttled by the API server for another {left_s:.0f} s"
            )
        if left_s > 0:
            await asyncio.sleep(left_s)

    async def _connection(self, what: str, deadline_s: float) -> Connection:
        try:
            async with asyncio.timeout_at(deadline_s):
                return await self._login.current()
        except TimeoutError:
            raise KubeUnavailable(f"{what}: no credential yet from {self._login.source}") from None
        except NoConnection as error:
            raise KubeUnavailable(f"{what}: {error}") from None

    async def _send(
        self, connection: Connection, verb: str, target: _Target, options: dict[str, object]
    ) -> Manifest:
        client = await self._clients.of(connection, self._monotonic())
        if verb not in ("get", "list"):
            self.before_write()
        response: aiohttp.ClientResponse = await client.request(
            _METHODS.get(verb, verb), target.path, serialize=False, **options
        )
        async with response:
            return msgspec.json.decode(await response.read())


def path_of(kind: str, namespace: str, name: str = "") -> str:
    """Returns the API path of a collection, or of one object if `name` is given."""
    return _Target(kind, namespace, name).path


def _target_of(manifest: Manifest) -> _Target:
    metadata = manifest["metadata"]
    return _Target(manifest["kind"], metadata["namespace"], metadata["name"])


def _client_of(connection: Connection) -> ApiClient:
    configuration = Configuration(
        host=connection.server,
        api_key={name.lower(): value for name, value in connection.as_http_headers().items()},
        tls_server_name=connection.server_name,
        proxy=connection.proxy_url,
        connection_pool_maxsize=CONNECTIONS_MAX,
        # Ignore proxy variables and `.netrc`: they are not meant for the API server.
        client_session_kwargs={"trust_env": False, "middlewares": (_without_redirects,)},
    )
    client = ApiClient(configuration)
    client.user_agent = f"{FIELD_MANAGER}/{__version__}"
    # The client's own context can load a key only from a permanent file.
    client.rest_client.ssl_context = connection.as_ssl_context()
    return client


async def _without_redirects(
    request: aiohttp.ClientRequest, send: aiohttp.ClientHandlerType
) -> aiohttp.ClientResponse:
    """Rejects redirects, which the client would follow with a body that may contain a Secret."""
    response = await send(request)
    if 300 <= response.status < 400:
        response.close()
        raise aiohttp.ClientError(f"{response.status} redirects are not followed")
    return response


def _error_of(status: int, content: str, what: str) -> KubeError:
    try:
        body = msgspec.json.decode(content)
        reason, message = str(body.get("reason", "")), str(body.get("message", ""))
    except msgspec.DecodeError, AttributeError:
        reason, message = "", content[:200]
    text = f"{what}: {status} {message or reason}"
    if status == 404:
        return KubeNotFound(text)
    if status == 409:
        return KubeAlreadyExists(text) if reason == "AlreadyExists" else KubeConflict(text)
    if status == 410:
        return KubeExpired(text)
    if status == 403:
        return KubeForbidden(text)
    if status in (400, 405, 413, 415, 422):
        return KubeRefused(message or text)
    return KubeUnavailable(text)
