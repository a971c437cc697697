"""A real member with real PostgreSQL behind a real HTTP server, for each file of tests.

It may not live longer: its event loop stands still while tests that are not async run, and a member
that stood still for a minute in the middle of a write has failed. Tests of a file do not share
accounts or bars, except those of `scene`, which no test changes for others.
"""

from collections.abc import AsyncIterator

import pytest
from api_member import only_member, serving
from api_scene import BarScene, Http, device, stocked

from bitebyte.main import OpenMember
from bitebyte.repository.postgres.embedded import EmbeddedPostgres


@pytest.fixture(scope="module")
async def member(
    anyio_backend: object,
    postgres_server: EmbeddedPostgres,
    tmp_path_factory: pytest.TempPathFactory,
    request: pytest.FixtureRequest,
) -> AsyncIterator[OpenMember]:
    """The only voter of its cluster, leading. A file that waits for deliveries sets WEBHOOK_PACE;
    polling that often would slow all the others."""
    folder, pace = tmp_path_factory.mktemp("member"), getattr(request.module, "WEBHOOK_PACE", None)
    async with only_member(postgres_server, folder, webhook_pace=pace) as opened:
        yield opened


@pytest.fixture(scope="module")
async def base_url(member: OpenMember) -> AsyncIterator[str]:
    """Where the member is served."""
    async with serving(member) as url:
        yield url


@pytest.fixture
async def http(base_url: str) -> AsyncIterator[Http]:
    """Nobody, with an HTTP client."""
    async with device(base_url) as client:
        yield Http(client)


@pytest.fixture(scope="module")
async def scene(base_url: str) -> AsyncIterator[BarScene]:
    """Shared by all tests of a file, which change it for nobody."""
    async with stocked(base_url) as people:
        yield people
