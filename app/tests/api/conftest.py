"""Fixtures that run a real member, PostgreSQL and HTTP server for each test file.

The member must not outlive its file: its event loop stops during synchronous tests, and a member
that stalls for a minute during a write fails. Tests in a file share only the accounts and bars
of `scene`, and must not change them in ways that affect other tests.
"""

from collections.abc import AsyncIterator

import pytest
from api_member import only_member, serving
from api_scene import Bar, BarScene, Http, device, open_bar, sign_up, stocked

from bitebyte.main import OpenMember
from bitebyte.repository.postgres.embedded import EmbeddedPostgres


@pytest.fixture(scope="module")
async def member(
    postgres_server: EmbeddedPostgres,
    tmp_path_factory: pytest.TempPathFactory,
    request: pytest.FixtureRequest,
) -> AsyncIterator[OpenMember]:
    """The leader of a single-node cluster. A file that waits for webhook deliveries sets
    WEBHOOK_PACE. It is not the default, because frequent polling would slow the other files."""
    folder, pace = tmp_path_factory.mktemp("member"), getattr(request.module, "WEBHOOK_PACE", None)
    async with only_member(postgres_server, folder, webhook_pace=pace) as opened:
        yield opened


@pytest.fixture(scope="module")
async def base_url(member: OpenMember) -> AsyncIterator[str]:
    async with serving(member) as url:
        yield url


@pytest.fixture
async def http(base_url: str) -> AsyncIterator[Http]:
    async with device(base_url) as client:
        yield Http(client)


@pytest.fixture(scope="module")
async def scene(base_url: str) -> AsyncIterator[BarScene]:
    """Bars and accounts that all tests of a file share. A test must not break them for others."""
    async with stocked(base_url) as people:
        yield people


@pytest.fixture
async def owner(http: Http) -> Http:
    """A new merchant account."""
    return await sign_up(http, "merchant")


@pytest.fixture
async def customer(http: Http) -> Http:
    return await sign_up(http, "customer")


@pytest.fixture
async def bar(owner: Http) -> Bar:
    return await open_bar(owner)
