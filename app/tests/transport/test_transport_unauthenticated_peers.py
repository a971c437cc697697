"""An attacker on the peer network who has no key cannot read, replay or inject messages."""

import asyncio
import contextlib
from collections.abc import AsyncGenerator
from pathlib import Path

import uvloop
from peer_certificates import Authority
from test_transport_links import Member, beat, two_addresses, until

from bitebyte.raft.messages import MsgProp
from bitebyte.transport import Hello, PeerAddress
from bitebyte.transport.frames import Messages, encode_frame
from bitebyte_e2e.waiting import DEADLINE_S

ORDER = MsgProp(to=2, sender=1, term=1, proposals=(b"one gin and tonic",))


class Tap:
    """A TCP proxy in front of a member, which records what the connecting peer sends."""

    def __init__(self, member: PeerAddress) -> None:
        self.member = member
        self.recorded = bytearray()
        self.to_member: asyncio.StreamWriter | None = None
        self.hung_up = asyncio.Event()

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if self.to_member is None:
            answers, self.to_member = await asyncio.open_connection(
                self.member.host, self.member.port
            )
            forth = asyncio.create_task(_copy(reader, self.to_member, self.recorded))
            await _copy(answers, writer, bytearray())
            self.hung_up.set()
            await forth
        writer.close()


async def _copy(
    reader: asyncio.StreamReader, writer: asyncio.StreamWriter, kept: bytearray
) -> None:
    with contextlib.suppress(OSError):
        while (data := await reader.read(65_536)) and not writer.is_closing():
            kept += data
            writer.write(data)
    writer.close()


@contextlib.asynccontextmanager
async def tapped(folder: Path) -> AsyncGenerator[tuple[Member, Member, Tap]]:
    """Yields a sender and a receiver that have exchanged one message through a `Tap`."""
    a, b = two_addresses()
    authority, tap = Authority(folder), Tap(b)
    async with await asyncio.start_server(tap.serve, "127.0.0.1", 0) as server:
        by_tap = PeerAddress(b.id, b.name, b.host, server.sockets[0].getsockname()[1])
        sender = Member(a, [a, by_tap], tls=authority.issue(a.name))
        receiver = Member(b, [b], tls=authority.issue(b.name))
        await receiver.links.start()
        await sender.links.start()
        try:
            await until(lambda: sender.links.is_connected(2))
            sender.links.send(2, [beat(1, 2, 1)])
            await until(lambda: receiver.received == [beat(1, 2, 1)])
            yield sender, receiver, tap
        finally:
            await sender.links.stop()
            await receiver.links.stop()


async def hangs_up_on(member: PeerAddress, data: bytes) -> None:
    reader, writer = await asyncio.open_connection(member.host, member.port)
    writer.write(data)
    with contextlib.suppress(ConnectionError):
        await asyncio.wait_for(reader.read(), DEADLINE_S)
    writer.close()


def test_replayed_message_closes_the_link_and_is_not_delivered(tmp_path: Path) -> None:
    async def scenario() -> None:
        async with tapped(tmp_path) as (sender, receiver, tap):
            before = len(tap.recorded)
            sender.links.send(2, [ORDER])
            await until(lambda: ORDER in receiver.received)
            assert ORDER.proposals[0] not in tap.recorded
            tap.to_member.write(bytes(tap.recorded[before:]))
            await asyncio.wait_for(tap.hung_up.wait(), DEADLINE_S)
            assert receiver.received.count(ORDER) == 1

    uvloop.run(scenario())


def test_replayed_connection_delivers_nothing(tmp_path: Path) -> None:
    async def scenario() -> None:
        async with tapped(tmp_path) as (_, receiver, tap):
            await hangs_up_on(tap.member, bytes(tap.recorded))
            assert receiver.received == [beat(1, 2, 1)]

    uvloop.run(scenario())


def test_plaintext_peer_with_valid_ids_is_disconnected(tmp_path: Path) -> None:
    async def scenario() -> None:
        async with tapped(tmp_path) as (sender, receiver, tap):
            hello = encode_frame(Hello(1, 99, 1, "node-1", "0"))
            await hangs_up_on(tap.member, hello + encode_frame(Messages((ORDER,))))
            sender.links.send(2, [beat(1, 2, 2)])
            await until(lambda: receiver.received == [beat(1, 2, 1), beat(1, 2, 2)])

    uvloop.run(scenario())


def test_message_with_another_members_sender_id_closes_the_link(tmp_path: Path) -> None:
    async def scenario() -> None:
        async with tapped(tmp_path) as (sender, receiver, tap):
            sender.links.send(2, [beat(3, 2, 2)])
            await asyncio.wait_for(tap.hung_up.wait(), DEADLINE_S)
            assert receiver.received == [beat(1, 2, 1)]

    uvloop.run(scenario())
