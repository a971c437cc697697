"""A member is not ready while its database leaves requests without a response."""

import asyncio

import pytest
from lone_node import hang, lone_node
from member_waiting import until
from plain_order_scene import id_of

from bitebyte.domain.accounts.account import Account
from bitebyte.node.database_silence import DatabaseSilence

pytestmark = pytest.mark.anyio


async def test_hanging_row_load_makes_a_member_unready_until_the_next_response(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with lone_node() as lone:
        node, unknown = lone.node, [Account.at(id_of(77))]
        with monkeypatch.context() as frozen:
            frozen.setattr(lone.storage, "load", lambda _: hang())
            reading = asyncio.create_task(node.rows(unknown))
            await until(lambda: not node.is_caught_up, "an unready member")
            reading.cancel()
            await asyncio.wait([reading])
        assert node.is_database_stalled, "giving up on a request is no response"
        assert node.sends_clients_on
        await node.rows(unknown)
        assert not node.is_database_stalled


def test_idle_and_busy_databases_are_not_silent() -> None:
    silence = DatabaseSilence()
    silence.tick()
    assert silence.ticks == 0
    with silence.waiting():
        silence.tick()
        silence.note_response()  # to another request
        silence.tick()
    assert silence.ticks == 1
