"""A fake Kubernetes API server with uids, resourceVersions, generations, conflicts,
preconditions, finalizers and server-side apply. It has no schemas, RBAC or watches:
`e2e/suites/apiserver` tests those on a real one."""

import contextlib
import copy
import itertools
import json
import re
from collections.abc import AsyncGenerator, Callable
from typing import Any

from aiohttp import web

from bitebyte_operator.connection.info import Connection
from bitebyte_operator.connection.login import Login
from bitebyte_operator.kube import Kube, path_of

Manifest = dict[str, Any]


class Refused(Exception):
    def __init__(
        self, status: int, reason: str, message: str = "", headers: dict[str, str] | None = None
    ) -> None:
        self.headers = headers
        self.status, self.reason, self.message = status, reason, message
        super().__init__(reason)


class FakeApiServer:
    """Stores objects by their API path."""

    def __init__(self) -> None:
        self.objects: dict[str, Manifest] = {}
        self.calls: list[tuple[str, str]] = []
        """The method and path of each request, in order."""
        self.before: Callable[[str, str], None] = lambda method, path: None
        """A hook that runs before each request. It may change objects or raise Refused."""
        self.mutate: Callable[[Manifest], None] = lambda manifest: None
        """A mutating admission webhook for server-side apply. It changes the object in place."""
        self.url = ""
        self._applied: dict[tuple[str, bool], Manifest] = {}
        self._versions = itertools.count(1)

    @property
    def writes(self) -> list[tuple[str, str]]:
        """The mutating requests so far."""
        return [call for call in self.calls if call[0] not in ("GET", "DRY RUN")]

    def get(self, kind: str, namespace: str, name: str) -> Manifest | None:
        """Returns the stored object itself, not a copy."""
        return self.objects.get(path_of(kind, namespace, name))

    def put(self, manifest: Manifest) -> Manifest:
        """Creates or replaces an object, as another client would."""
        metadata = manifest["metadata"]
        path = path_of(manifest["kind"], metadata["namespace"], metadata["name"])
        known = self.objects.get(path, {"metadata": {}})
        kept = {
            key: known["metadata"][key]
            for key in ("uid", "generation")
            if "uid" in known["metadata"]
        }
        return self._store(path, copy.deepcopy({**manifest, "metadata": {**metadata, **kept}}))

    def login(self) -> Login:
        return Login.always(Connection(server=self.url))

    async def answer(self, request: web.Request) -> web.Response:
        path = request.raw_path.partition("?")[0].strip("/")
        self.calls.append(("DRY RUN" if "dryRun" in request.query else request.method, path))
        content = await request.read()
        try:
            self.before(request.method, path)
            found = self._answer(request, path, json.loads(content) if content else {})
        except Refused as error:
            reported = {"kind": "Status", "reason": error.reason, "message": error.message}
            return web.json_response(reported, status=error.status, headers=error.headers)
        return web.json_response(found)

    def _answer(self, request: web.Request, path: str, body: Manifest) -> Manifest:
        if request.method == "POST":
            path = f"{path}/{body['metadata']['name']}"
            if path in self.objects:
                raise Refused(409, "AlreadyExists")
            return self._store(path, body)
        if request.method == "PATCH" and "apply-patch" in request.content_type:
            return self._apply(path, body, is_dry_run="dryRun" in request.query)
        if uid := request.query.get("fieldSelector", "").partition("regarding.uid=")[2]:
            events = (one for one in self.objects.values() if one["kind"] == "Event")
            return {"items": [one for one in events if one["regarding"]["uid"] == uid]}
        if name := request.query.get("fieldSelector", "").partition("metadata.name=")[2]:
            return {"items": [one for at, one in self.objects.items() if at == f"{path}/{name}"]}
        if request.method == "GET" and path not in self.objects:
            return self._list(path, request.query.get("labelSelector", ""))
        found = self.objects.get(path)
        if found is None:
            raise Refused(404, "NotFound")
        if request.method == "GET":
            return found
        _check(found, body.get("preconditions") or body.get("metadata", {}))
        if request.method == "PUT":
            return self._store(path, body)
        if request.method == "PATCH":
            return self._store(path, _merged(found, body))
        return self._delete(path, found)

    def _list(self, path: str, selector: str) -> Manifest:
        if not selector:
            raise Refused(404, "NotFound")
        everywhere = "/namespaces/" not in path
        return {
            "items": [
                found
                for at, found in self.objects.items()
                if re.sub("namespaces/[^/]+/" if everywhere else "^", "", at).rpartition("/")[0]
                == path
                and _is_selected(found["metadata"].get("labels", {}), selector)
            ]
        }

    def _apply(self, path: str, body: Manifest, *, is_dry_run: bool) -> Manifest:
        """Performs a server-side apply: removes previously applied fields that `body` omits."""
        is_status = path.endswith("/status")
        path = path.removesuffix("/status")
        found = self.objects.get(path)
        fields = {"status": body["status"]} if is_status else body
        if found is None:
            if is_status or "uid" in body["metadata"]:
                raise Refused(409 if "uid" in body["metadata"] else 404, "Conflict")
            found = {"metadata": {}}
        _check(found, body["metadata"])
        before = self._applied.get((path, is_status), {})
        admitted = copy.deepcopy(_merged(_without(found, before, fields), fields))
        self.mutate(admitted)
        if is_dry_run:
            return admitted
        self._applied[path, is_status] = copy.deepcopy(fields)
        return self._store(path, admitted)

    def _delete(self, path: str, found: Manifest) -> Manifest:
        if found["metadata"].get("finalizers"):
            marked = {"metadata": {"deletionTimestamp": "2026-01-01T00:00:00Z"}}
            return self._store(path, _merged(found, marked))
        return self.objects.pop(path)

    def _store(self, path: str, manifest: Manifest) -> Manifest:
        before = self.objects.get(path, {"metadata": {}})
        metadata = manifest["metadata"]
        known = before["metadata"]
        metadata["uid"] = known.get("uid") or metadata.get("uid") or f"uid-{next(self._versions)}"
        metadata["resourceVersion"] = known.get("resourceVersion", "")
        generation = known.get("generation", 0)
        metadata["generation"] = generation + (
            manifest.get("spec") != before.get("spec") or not generation
        )
        if manifest != before:
            metadata["resourceVersion"] = str(next(self._versions))
        self.objects[path] = manifest
        if "deletionTimestamp" in metadata and not metadata.get("finalizers"):
            del self.objects[path]
        return manifest


@contextlib.asynccontextmanager
async def fake_api_server() -> AsyncGenerator[FakeApiServer]:
    """Runs the server on loopback, in the caller's event loop."""
    server = FakeApiServer()
    runner = web.ServerRunner(web.Server(server.answer), handle_signals=False, shutdown_timeout=0.1)
    await runner.setup()
    site = web.TCPSite(runner, "127.0.0.1", 0)
    await site.start()
    host, port = runner.addresses[0][:2]
    server.url = f"http://{host}:{port}"
    try:
        yield server
    finally:
        await runner.cleanup()


@contextlib.asynccontextmanager
async def kube_of(server: FakeApiServer) -> AsyncGenerator[Kube]:
    kube = Kube(server.login())
    try:
        yield kube
    finally:
        await kube.close()


def _is_selected(labels: dict[str, str], selector: str) -> bool:
    def holds(term: str) -> bool:
        key, sign, value = re.split("(!=|=|$)", term, maxsplit=1)
        return (labels.get(key) == value) == (sign == "=") if sign else key in labels

    return all(map(holds, selector.split(",")))


def _check(found: Manifest, expected: Manifest) -> None:
    for key in ("uid", "resourceVersion"):
        if expected.get(key) and expected[key] != found["metadata"].get(key):
            raise Refused(409, "Conflict", f"{key} is another one")


def _merged(found: Any, change: Any) -> Any:
    """Applies a JSON merge patch."""
    if not isinstance(found, dict) or not isinstance(change, dict):
        return copy.deepcopy(change)
    merged = dict(found)
    for key, value in change.items():
        if value is None:
            merged.pop(key, None)
        else:
            merged[key] = _merged(found.get(key, {}), value)
    return merged


def _without(found: Any, before: Any, now: Any) -> Any:
    """Returns `found` without the fields that were applied before and are now omitted."""
    if not all(isinstance(one, dict) for one in (found, before, now)):
        return found
    return {
        key: _without(value, before[key], now[key]) if key in before and key in now else value
        for key, value in found.items()
        if key not in before or key in now
    }
