import asyncio
import threading
from collections.abc import Collection
from typing import cast

import pytest

from bitebyte.domain.accounts.failed_attempts import (
    ATTEMPTS_PER_ROW_MAX,
    WINDOW_MS,
    FailedAttempts,
    RecordAttempt,
)
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.memory import MemoryState
from bitebyte.node.members.peer_clocks import PeerClocks
from bitebyte.node.node import Node
from bitebyte.node.types import Proposed
from bitebyte.repository.reads.queries import Queries
from bitebyte.service.accounts.passwords import QUEUE_MAX, Passwords, check_password
from bitebyte.service.accounts.throttle import REGISTRATIONS_REFUSED_MAX, AttemptThrottle
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Busy, Denied
from bitebyte.service.kernel.ids import Uuid7Source


class InMemoryNode:
    """A fake node that applies commands immediately to an in-memory state."""

    def __init__(self) -> None:
        self.state = MemoryState()
        self.applied_at_ms = 0
        self.has_lost_rows = False
        self.clocks = PeerClocks(1, float)
        self.clocks.weigh({1}, 0)

    async def rows(self, keys: Collection[Key]) -> dict[Key, Entity]:
        return {key: self.state.rows[key] for key in keys if key in self.state.rows}

    async def propose(self, command: AnyCommand, *, timeout_s: float) -> Proposed:
        del timeout_s
        applied = self.state.execute(command)
        return Proposed(self.state.applied_index, applied.result)


class ManualClock:
    """A clock that advances only when the test changes `ms`."""

    def __init__(self) -> None:
        self.ms = 1_764_000_000_000

    def now_ms(self) -> int:
        return self.ms

    def monotonic_s(self) -> float:
        return self.ms / 1000


class Guessing:
    """Makes sign-in and table code attempts against one `AttemptThrottle`."""

    def __init__(self) -> None:
        self.node = InMemoryNode()
        self.clock = ManualClock()
        real = cast("Node", self.node)
        self.throttle = AttemptThrottle(
            Backend(node=real, queries=cast("Queries", None), clock=self.clock, ids=Uuid7Source())
        )

    async def fail(self, name: str, address: str = "10.0.0.1", *, device: str | None = None) -> str:
        """Tries a wrong password and returns the error code."""
        try:
            async with self.throttle.guarding(name, address, device=device):
                raise Denied("invalid_credentials", "wrong")
        except Denied as denied:
            return denied.code

    async def succeed(
        self, name: str, address: str = "10.0.0.1", *, device: str | None = None
    ) -> str:
        """Tries the right password and returns `ok` or the error code."""
        try:
            async with self.throttle.guarding(name, address, device=device):
                return "ok"
        except Denied as denied:
            return denied.code

    async def try_code(self, code: str, *, table: str = "window", is_right: bool = False) -> str:
        """Tries a table code and returns `ok` or the error code."""
        try:
            async with self.throttle.guarding_table(table, code, "10.0.0.1"):
                if not is_right:
                    raise Denied("table_code_invalid", "wrong")
                return "ok"
        except Denied as denied:
            return denied.code


async def test_account_is_locked_for_an_ip_address_after_ten_failures() -> None:
    guessing = Guessing()
    assert {await guessing.fail("ada") for _ in range(10)} == {"invalid_credentials"}
    assert await guessing.succeed("ada") == "too_many_attempts"
    # The account's owner can still sign in from another address.
    assert await guessing.succeed("ada", "10.0.0.2") == "ok"
    assert await guessing.succeed("bob") == "ok"
    guessing.clock.ms += WINDOW_MS
    assert await guessing.succeed("ada") == "ok"


@pytest.mark.security_check(7)
async def test_failed_attempts_are_counted_across_nodes() -> None:
    here, there = Guessing(), Guessing()
    for _ in range(10):
        await here.fail("ada")
    there.node.state = here.node.state
    assert await there.succeed("ada") == "too_many_attempts"


async def test_ip_address_is_locked_after_fifty_failures_on_any_accounts() -> None:
    guessing = Guessing()
    for n in range(50):
        await guessing.fail(f"{n}")
    assert await guessing.succeed("new") == "too_many_attempts"
    assert await guessing.succeed("new", "10.0.0.2") == "ok"


async def test_password_reset_unlocks_an_ip_address_for_that_account_only() -> None:
    guessing = Guessing()
    for n in range(50):
        await guessing.fail(f"{n}")
    await guessing.throttle.exempt("ada", "10.0.0.1")
    assert await guessing.succeed("ada") == "ok"
    assert await guessing.succeed("bob") == "too_many_attempts"
    assert {await guessing.fail("ada") for _ in range(10)} == {"invalid_credentials"}
    assert await guessing.succeed("ada") == "too_many_attempts"


async def test_known_device_can_sign_in_while_its_ip_address_is_locked() -> None:
    """All attempts come from one address, as they would behind a load balancer."""
    guessing = Guessing()
    for n in range(60):
        await guessing.fail("ada" if n < 10 else f"{n}")
    assert await guessing.succeed("ada") == "too_many_attempts"
    assert await guessing.succeed("ada", device="tablet") == "ok"


async def test_known_device_has_its_own_limit_of_ten_failures() -> None:
    guessing = Guessing()
    refusals = [await guessing.fail("ada", device="stolen") for _ in range(11)]
    assert refusals == ["invalid_credentials"] * 10 + ["too_many_attempts"]
    assert await guessing.succeed("ada", device="stolen") == "too_many_attempts"
    assert await guessing.succeed("ada", device="tablet") == "ok"
    assert await guessing.succeed("ada") == "ok"
    guessing.clock.ms += WINDOW_MS
    assert await guessing.succeed("ada", device="stolen") == "ok"


async def test_repeating_one_expired_table_code_does_not_lock_the_table() -> None:
    guessing = Guessing()
    refusals = {await guessing.try_code("YESTERDAY") for _ in range(30)}
    assert refusals == {"table_code_invalid"}
    assert await guessing.try_code("TODAY", is_right=True) == "ok"


async def test_guessing_table_codes_locks_tables_but_not_sign_in() -> None:
    guessing = Guessing()
    refusals = [await guessing.try_code(f"{n}") for n in range(11)]
    assert refusals == ["table_code_invalid"] * 10 + ["too_many_attempts"]
    assert await guessing.try_code("TODAY", table="corner", is_right=True) == "ok"
    for n in range(40):
        await guessing.try_code(f"{n}", table=f"{n}")
    assert await guessing.try_code("TODAY", table="corner", is_right=True) == "too_many_attempts"
    assert await guessing.succeed("ada") == "ok"


async def test_addresses_in_one_ipv6_64_prefix_share_a_limit() -> None:
    """An IPv6 subscriber gets at least 2^64 addresses (RFC 6177)."""
    guessing = Guessing()
    refusals = [await guessing.fail("ada", f"2001:db8:1:2::{n:x}") for n in range(1, 12)]
    assert refusals == ["invalid_credentials"] * 10 + ["too_many_attempts"]
    assert await guessing.succeed("ada", "2001:db8:1:3::1") == "ok"


@pytest.mark.parametrize(
    ("address", "same"),
    [
        ("198.51.100.7", "198.51.100.7:{n}"),
        ("198.51.100.7", "::ffff:198.51.100.7"),
        ("198.51.100.7", "[::ffff:198.51.100.7]:{n}"),
        ("2001:db8:1:2::1", "[2001:DB8:1:2::1]:{n}"),
        ("2001:db8:1:2::1", "[2001:0db8:1:2::1]"),
        ("unknown", "unknown"),
        ("", ""),
    ],
)
async def test_ip_address_is_normalised_however_a_proxy_formats_it(address: str, same: str) -> None:
    guessing = Guessing()
    for n in range(10):
        assert await guessing.fail("ada", same.format(n=40_000 + n)) == "invalid_credentials"
    assert await guessing.succeed("ada", address) == "too_many_attempts"
    assert await guessing.succeed("ada", "198.51.100.8") == "ok"


async def test_successful_sign_in_resets_the_account_count_but_not_the_address_count() -> None:
    guessing = Guessing()
    for _ in range(5):
        for _ in range(9):
            assert await guessing.fail("ada") == "invalid_credentials"
        assert await guessing.succeed("ada") == "ok"
    for n in range(5):
        await guessing.fail(f"{n}")
    assert await guessing.succeed("ada") == "too_many_attempts"


@pytest.mark.security_check(6)
async def test_registration_attempts_with_taken_emails_are_throttled() -> None:
    guessing = Guessing()
    for _ in range(REGISTRATIONS_REFUSED_MAX):
        with pytest.raises(Denied, match="email_taken"):
            async with guessing.throttle.guarding_registration("10.0.0.1"):
                raise Denied("email_taken", "taken")
    with pytest.raises(Denied, match="too_many_attempts"):
        async with guessing.throttle.guarding_registration("10.0.0.1"):
            pass
    async with guessing.throttle.guarding_registration("10.0.0.2"):
        pass


async def test_attempt_in_flight_is_refused_if_the_limit_is_reached_meanwhile() -> None:
    guessing = Guessing()
    async with guessing.throttle.guarding("ada", "10.0.0.1") as still_allowed:
        await still_allowed()
        for _ in range(10):
            await guessing.fail("ada")
        with pytest.raises(Denied, match="too_many_attempts"):
            await still_allowed()


async def test_stored_failed_attempts_are_bounded() -> None:
    guessing = Guessing()
    for n in range(3_000):
        command = RecordAttempt(
            id="0199c82c-c000-7000-8000-000000000000", at_ms=n, failed_marks=(f"abc{n:013x}",)
        )
        guessing.node.state.execute(command)
    (row,) = guessing.node.state.rows.values()
    assert isinstance(row, FailedAttempts)
    assert len(row.attempts) == ATTEMPTS_PER_ROW_MAX


@pytest.mark.parametrize(
    "password", ["short", "a" * 129, "password123", "PASSWORD123", "ada@example.org"]
)
async def test_weak_or_overlong_password_is_refused(password: str) -> None:
    with pytest.raises(Denied, match="validation_failed"):
        check_password(password, email="ada@example.org")


async def test_a_password_matches_its_own_hash_and_an_unknown_account_matches_nothing() -> None:
    passwords = Passwords()
    hashed = await passwords.hash("right horse")
    assert hashed.startswith("$argon2id$v=19$m=19456,t=2,p=1$")
    assert await passwords.verify("right horse", hashed)
    assert not await passwords.verify("wrong horse", hashed)
    assert not await passwords.verify("nobody has this password", None)
    assert not await passwords.verify("right horse", "$not$a$hash")
    passwords.close()


@pytest.mark.security_check(8)
async def test_sign_ins_beyond_the_hashing_queue_are_refused_as_busy(monkeypatch) -> None:
    passwords, queued = Passwords(), threading.Event()
    # A hash that ended before the last sign-in began would free its place.
    monkeypatch.setattr(passwords, "_matches", lambda *_: not queued.wait())
    tries = [
        asyncio.create_task(passwords.verify("x", "$not$a$hash")) for _ in range(QUEUE_MAX + 20)
    ]
    asyncio.get_running_loop().call_soon(queued.set)
    outcomes = await asyncio.gather(*tries, return_exceptions=True)
    assert sum(isinstance(outcome, Busy) for outcome in outcomes) == 20
    assert await passwords.verify("x", "$not$a$hash") is False
    passwords.close()
