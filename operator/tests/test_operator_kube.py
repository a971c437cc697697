"""Tests which API server requests are retried."""

import contextlib
from collections.abc import AsyncGenerator

import pytest
from fake_api_server import FakeApiServer, Refused, fake_api_server

from bitebyte_operator.connection.info import Connection
from bitebyte_operator.connection.login import Login
from bitebyte_operator.controller import NotLeading
from bitebyte_operator.kube import ATTEMPTS_MAX, Kube, KubeUnavailable

SECRET = {"kind": "Secret", "metadata": {"namespace": "bar", "name": "one"}}
UNKNOWN = Refused(401, "Unauthorized")
BUSY = Refused(429, "TooManyRequests")


@contextlib.asynccontextmanager
async def refusing(refusal: Refused) -> AsyncGenerator[tuple[FakeApiServer, Kube]]:
    def refuse(method: str, path: str) -> None:
        raise refusal

    async def find() -> Connection:
        return Connection(server=server.url, source="cloud-login")

    kube = Kube(Login(find, pause_s=0))
    async with fake_api_server() as server:
        server.before = refuse
        try:
            yield server, kube
        finally:
            await kube.close()


@pytest.mark.parametrize(
    ("refusal", "expected", "requests"),
    [
        (UNKNOWN, "401 the credential from cloud-login", ATTEMPTS_MAX),
        (Refused(504, "Timeout", headers={"Retry-After": "0"}), "504", 1),
        (Refused(307, "", headers={"Location": "/elsewhere"}), "redirect", 1),
    ],
)
async def test_write_is_retried_only_if_it_was_rejected_before_processing(
    refusal: Refused, expected: str, requests: int
) -> None:
    async with refusing(refusal) as (server, kube):
        with pytest.raises(KubeUnavailable, match=expected):
            await kube.create(SECRET)
        assert len(server.calls) == requests


@pytest.mark.parametrize("refusal", [UNKNOWN, BUSY])
async def test_write_is_not_retried_after_the_lease_is_lost(refusal: Refused) -> None:
    async with refusing(refusal) as (server, kube):

        def demand_lease() -> None:
            if server.calls:
                raise NotLeading

        kube.before_write = demand_lease
        with pytest.raises(NotLeading):
            await kube.apply(SECRET)
        assert len(server.calls) == 1


async def test_long_retry_after_also_throttles_later_requests_for_that_resource() -> None:
    async with refusing(Refused(429, "", headers={"Retry-After": "3600"})) as (server, kube):
        for kind in ("Secret", "Secret", "Pod"):
            with pytest.raises(KubeUnavailable, match=r"throttled .* for another \d\d s"):
                await kube.get(kind, "bar", "one")
        assert [path.split("/")[-2] for _, path in server.calls] == ["secrets", "pods"]
