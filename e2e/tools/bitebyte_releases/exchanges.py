"""What a program asked a release, written down so that later programs can be asked the same.

Ids, tokens and codes are others each time. Where a request holds one that an earlier answer told,
the written request says where: `{3/token}` is the field `token` of the fourth answer.
"""

import asyncio
import json
import re
from collections.abc import Callable, Iterator
from typing import Any, Final

import httpx
import msgspec
from pyotp.totp import TOTP

from bitebyte_e2e.waiting import DEADLINE_S

_ID: Final = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_SECRETS: Final = frozenset({"token", "code", "secret"})
_REFERENCE: Final = re.compile(r"\{(\d+)/([^}]+)\}")
ONE_TIME_CODE: Final = "one-time code of "
"""With a secret behind it, in the field `code` of a body: what an authenticator shows then."""


class Exchange(msgspec.Struct, kw_only=True, omit_defaults=True):
    """A request and its answer."""

    method: str
    path: str
    headers: dict[str, str] = {}
    body: Any = None
    """JSON; a text or picture, byte for character, where the headers have a content type."""
    until: dict[str, Any] = {}
    """The request is repeated until the answer has these fields."""
    passed_s: int = 1
    """Time that passed before it."""
    status: int = 0
    answer: Any = None


class Caller:
    """Asks and writes down, or asks again what was written down."""

    def __init__(self, client: httpx.AsyncClient, pass_time: Callable[[int], int]) -> None:
        """`pass_time` moves the clock of the program that is asked by seconds, and says what it
        shows then, in milliseconds."""
        self._client = client
        self._pass_time = pass_time
        self.answers: list[Any] = []
        """To what was asked again."""
        self._references: dict[str, str] = {}
        self._given: dict[str, str] = {}
        self.exchanges: list[Exchange] = []

    def know(self, name: str, value: str) -> None:
        """A value of this run, such as an address: `{name}` stands for it in what is written."""
        self._references[value] = f"{{{name}}}"
        self._given[f"{{{name}}}"] = value

    def told(self, before: str, field: str) -> str:
        """A path that ends with a number which the last answer told."""
        told = f"{before}{self.exchanges[-1].answer[field]}"
        self._references[told] = f"{before}{{{len(self.exchanges) - 1}/{field}}}"
        return told

    async def ask(self, method: str, path: str, body: Any = None, **more: Any) -> Any:
        """The answer's body. `more`: what else an Exchange has; `token`, of who asks; `status`, if
        the answer shall not be a success."""
        wanted = more.pop("status", 0)
        if token := more.pop("token", ""):
            more["headers"] = more.get("headers", {}) | {"Authorization": f"Bearer {token}"}
        exchange = Exchange(method=method, path=path, body=body, **more)
        answer = await self._send(exchange)
        assert answer.status_code == wanted or (not wanted and answer.is_success), (
            f"{method} {path}: {answer.status_code} {answer.text[:2000]}"
        )
        written = msgspec.convert(
            json.loads(self._refer(msgspec.json.encode(exchange).decode())), Exchange
        )
        written.status, written.answer = answer.status_code, _body_of(answer)
        if answer.is_success:
            self._remember(written.answer)
        self.exchanges.append(written)
        return written.answer

    async def ask_again(self, written: Exchange) -> httpx.Response:
        """The answer of today's program to the same request."""
        text = msgspec.json.encode(written).decode()
        for name, value in self._given.items():
            text = text.replace(name, value)
        text = _REFERENCE.sub(lambda found: json.dumps(self._resolve(found))[1:-1], text)
        answer = await self._send(msgspec.json.decode(text, type=Exchange))
        self.answers.append(_body_of(answer))
        return answer

    async def _send(self, exchange: Exchange) -> httpx.Response:
        at_s = self._pass_time(exchange.passed_s) // 1000
        body, content = exchange.body, dict[str, Any]()
        if "Content-Type" in exchange.headers:
            content["content"] = body.encode("latin-1")
        elif body is not None:
            if str(body.get("code")).startswith(ONE_TIME_CODE):
                secret = body["code"].removeprefix(ONE_TIME_CODE)
                body = body | {"code": TOTP(secret).at(at_s)}
            content["json"] = body
        async with asyncio.timeout(DEADLINE_S):
            while True:
                answer = await self._client.request(
                    exchange.method, exchange.path, headers=exchange.headers, **content
                )
                if not exchange.until or exchange.until.items() <= answer.json().items():
                    return answer
                await asyncio.sleep(0.05)

    def _remember(self, answer: Any) -> None:
        for place, value in leaves(answer):
            if _ID.fullmatch(value) or place.rpartition("/")[2] in _SECRETS:
                self._references.setdefault(value, f"{{{len(self.exchanges)}/{place}}}")

    def _refer(self, text: str) -> str:
        for value, reference in self._references.items():
            text = text.replace(value, reference)
        return text

    def _resolve(self, found: "re.Match[str]") -> str:
        value = self.answers[int(found[1])]
        for part in found[2].split("/"):
            value = value[int(part) if isinstance(value, list) else part]
        return str(value)


def leaves(value: Any, place: str = "") -> Iterator[tuple[str, str]]:
    """All texts in a JSON value, with the way to each."""
    if isinstance(value, str):
        yield place, value
    elif isinstance(value, dict | list):
        inner = value.items() if isinstance(value, dict) else enumerate(value)
        for name, one in inner:
            yield from leaves(one, f"{place}/{name}" if place else str(name))


def missing(place: str, old: Any, new: Any) -> set[str]:
    """Where a reader of the old answer finds nothing in the new one, or another type."""
    if old is None:
        return set()
    if type(old) is not type(new):
        return {f"{place} was {type(old).__name__}, and is {type(new).__name__}"}
    found = set[str]()
    if isinstance(old, dict):
        for name, value in old.items():
            if name in new:
                found |= missing(f"{place} {name}", value, new[name])
            else:
                found.add(f"{place} {name} is missing")
    elif isinstance(old, list):
        for before, now in zip(old, new, strict=False):
            found |= missing(place, before, now)
    return found


def changed(place: str, old: Any, new: Any) -> set[str]:
    """Where the new answer says something else. What is new in it says nothing else."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {
            line
            for name, value in old.items()
            for line in changed(f"{place} {name}", value, new.get(name))
        }
    if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        return {
            line
            for number, (before, now) in enumerate(zip(old, new, strict=True))
            for line in changed(f"{place} {number}", before, now)
        }
    return set() if old == new else {f"{place} was {old!r}, and is {new!r}"}


def _body_of(answer: httpx.Response) -> Any:
    if "json" in answer.headers.get("Content-Type", ""):
        return answer.json()
    return answer.text if answer.text else None
