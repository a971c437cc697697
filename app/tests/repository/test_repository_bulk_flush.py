"""A bulk flush is encoded in chunks, with the same result as a normal flush."""

import pytest
from msgspec.structs import replace

from bitebyte.domain.kernel.names import NameClaim
from bitebyte.repository.state.store import encode_rows
from bitebyte.repository.types import FlushBatch

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize("count", [1, 199, 200, 201, 1001])
async def test_bulk_flush_encodes_to_the_same_parameters_as_a_normal_flush(count: int) -> None:
    rows = tuple(NameClaim("email", f'[é"{n}]', "a") for n in range(count))
    batch = FlushBatch(rows, (), 1, bytes(32), 0)
    assert await encode_rows(replace(batch, is_bulk=True)) == await encode_rows(batch)
