"""The command line's client for the admin API, with retries and failover between nodes."""

import contextlib
import ssl
import threading
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import IO, Annotated
from urllib.parse import urlsplit

import msgspec
import typer

from bitebyte.cli.errors import USAGE, fail
from bitebyte.demo.api_client import Answer, Unreachable, call

CALL_S_MAX = 10.0
"""The timeout for one request to one node, after which the next node is tried."""
LOOK_S_MAX = 3.0
"""The timeout for a status request, which a node serves from memory."""
DOWNLOAD_S_MAX = 900.0
"""Generous, because a node writes a whole export before it sends the first byte."""
PAUSE_S = 0.3

AsJson = Annotated[bool, typer.Option("--json", description="Print JSON.")]


class Refused(Exception):
    """The request was rejected or could not be delivered. Nothing was changed."""

    def __init__(self, code: str, text: str) -> None:
        self.code = code
        super().__init__(text)


class Unknown(Exception):
    """The request may have taken effect, or still may. It is safe to retry the command."""


class AdminClient:
    """Tries the nodes in turn until `deadline_s`. Every admin request is safe to retry."""

    def __init__(
        self, urls: Sequence[str], *, tls: ssl.SSLContext | None, timeout_s: float
    ) -> None:
        assert urls
        self.urls = tuple(urls)
        self._tls = tls
        self._turn = 0
        self._timeout_s = timeout_s
        self.deadline_s = time.monotonic() + timeout_s

    def renew_deadline(self) -> None:
        """Restarts the timeout, for example before the next page of a long list."""
        self.deadline_s = time.monotonic() + self._timeout_s

    @property
    def left_s(self) -> float:
        return max(0.0, self.deadline_s - time.monotonic())

    def request(self, method: str, path: str, body: object = None) -> Answer:
        """Returns the first 2xx response from any node. Raises Refused or Unknown."""
        has_left = False
        said = ""
        """The last error response, preferred over another node's connection error."""
        while True:
            problem, is_unknown, has_connected = "", False, False
            for _ in self.urls:
                url = self.urls[self._turn % len(self.urls)]
                try:
                    answer = self._call(url, method, path, body)
                except Unreachable as error:
                    problem = said or str(error)
                    has_connected |= not _is_certain(error)
                    is_unknown = not _is_certain(error)
                else:
                    if answer.status < 500:
                        return _accepted(answer)
                    problem = said = f"{url} answered {answer.text}"
                    has_connected = True
                    is_unknown = answer.field("code") in ("outcome_unknown", "internal_error")
                has_left |= is_unknown and method != "GET"
                self._turn += 1
                if self.left_s <= 0:
                    break
            if self.left_s <= PAUSE_S or not has_connected:
                raise Unknown(problem) if has_left else Refused("no_answer", problem)
            pause(PAUSE_S)

    def download(self, path: str, sink: IO[bytes]) -> None:
        """Streams a response body into `sink` from a node that is ready. Raises Refused."""
        self.request("GET", "/admin/v1/readyz")
        url = self.urls[self._turn % len(self.urls)]
        try:
            _accepted(call(url, "GET", path, timeout_s=DOWNLOAD_S_MAX, tls=self._tls, sink=sink))
        except Unreachable as error:
            raise Refused("no_answer", str(error)) from None

    def begin_with(self, url: str) -> None:
        """Sends the next request to `url` first. Callers pass the leader's address, because a node
        that has not been added yet would spend its whole timeout looking for a leader."""
        self._turn = self.urls.index(url)

    def ask_all(self, path: str) -> dict[str, Answer]:
        """Queries all nodes in parallel, without retries. Returns the 200 responses by URL."""
        with ThreadPoolExecutor(max_workers=len(self.urls)) as pool:
            asked = {url: pool.submit(self._look, url, path) for url in self.urls}
        answers = {url: future.result() for url, future in asked.items()}
        return {url: answer for url, answer in answers.items() if answer is not None}

    def ask_node(self, url: str, path: str) -> Answer:
        """Queries one specific node, without retries. Raises Refused."""
        try:
            return _accepted(call(url, "GET", path, timeout_s=LOOK_S_MAX, tls=self._tls))
        except Unreachable as error:
            raise Refused("no_answer", str(error)) from None

    def _look(self, url: str, path: str) -> Answer | None:
        with contextlib.suppress(Refused):
            return self.ask_node(url, path)
        return None

    def _call(self, url: str, method: str, path: str, body: object) -> Answer:
        node_s = max(0.5, min(CALL_S_MAX, self.left_s))
        if method != "GET":
            path += f"{'&' if '?' in path else '?'}timeout_s={node_s:.1f}"
        content = msgspec.json.encode(body) if body is not None else None
        headers = {"Content-Type": "application/json"} if body is not None else None
        # The node responds when its own timeout expires, so the client waits a little longer.
        timeout_s = node_s + 2.0
        return call(
            url, method, path, timeout_s=timeout_s, headers=headers, body=content, tls=self._tls
        )


def parse_answer[Parsed](body: object, kind: type[Parsed]) -> Parsed:
    """Validates a response body, ignoring fields that newer versions add. Raises Refused."""
    try:
        return msgspec.convert(body, type=kind)
    except msgspec.ValidationError as error:
        raise Refused("not_a_node", f"not a BiteByte admin address: {error}") from None


def pause(seconds: float) -> None:
    threading.Event().wait(seconds)


def check_url(text: str, option: str, *, example_port: int = 9080) -> None:
    """Exits with a usage error unless `text` is a valid HTTP or HTTPS URL."""
    try:
        parts = urlsplit(text)
        is_usable = parts.scheme in ("http", "https") and bool(parts.hostname)
        _ = parts.port
    except ValueError:
        is_usable = False
    if not is_usable:
        example = f"http://127.0.0.1:{example_port}"
        fail(f"{option}: {text!r} is not an address like {example}", exit_code=USAGE)


def _accepted(answer: Answer) -> Answer:
    if answer.status < 300:
        return answer
    code = answer.field("code")
    if not isinstance(code, str):
        raise Refused("not_a_node", f"not a BiteByte admin address: {answer.text}")
    text = str(answer.field("detail"))
    faults = answer.field("errors")
    if isinstance(faults, list) and faults:
        text += f" ({msgspec.json.encode(faults).decode()})"
    raise Refused(code, text)


def _is_certain(error: Unreachable) -> bool:
    """Returns whether the request definitely did not reach the node."""
    cause = error.__cause__
    return isinstance(cause, (ConnectionRefusedError, ssl.SSLError)) or (
        isinstance(cause, OSError) and not isinstance(cause, (TimeoutError, ConnectionError))
    )
