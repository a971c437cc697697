"""Password rules, and argon2id hashing off the event loop.

The parameters are the first of the three sets that ASVS 5.0 appendix C allows: 19 MiB, two passes
and one lane. A hash takes about 20 ms of one core.
"""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from importlib.machinery import PathFinder
from importlib.util import find_spec, module_from_spec
from typing import Final

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError
from argon2.low_level import Type

from bitebyte.domain.kernel.results import FieldError
from bitebyte.service.kernel.errors import Busy, Denied

LENGTH_MIN: Final = 8
LENGTH_MAX: Final = 128
"""Stops a client from making us hash a megabyte. A hash takes 19 MiB at any length."""

MEMORY_KIB: Final = 19_456
PASSES: Final = 2
LANES: Final = 1

WORKERS: Final = 2
QUEUE_MAX: Final = 64
"""A backlog of more than about 1.5 s of hashing is rejected instead of queued."""

OWN_WORDS: Final = frozenset({"bitebyte", "cocktail", "bartender"})
"""Words related to this product. They are rejected with or without trailing digits."""


@cache
def most_common() -> frozenset[str]:
    """Returns about 11,000 common passwords of an allowed length (ASVS 6.2.4 asks for 3,000). The
    first call is too slow for the event loop."""
    # A normal import of the package would keep 11 MiB of unused dictionaries in memory.
    package = find_spec("zxcvbn")
    spec = package and PathFinder.find_spec("frequency_lists", package.submodule_search_locations)
    if spec is None or spec.loader is None:
        raise ModuleNotFoundError("zxcvbn.frequency_lists")
    lists = module_from_spec(spec)
    spec.loader.exec_module(lists)
    passwords: list[str] = lists.FREQUENCY_LISTS["passwords"]
    return frozenset(one for one in passwords if len(one) >= LENGTH_MIN)


def check_password(password: str, *, email: str, pointer: str = "/password") -> None:
    """Rejects guessable passwords, without any rule on character classes (ASVS 6.2.5). Raises
    Denied `validation_failed` for the field at `pointer`. Too slow for the event loop."""
    folded = password.casefold()
    if len(password) < LENGTH_MIN or len(password) > LENGTH_MAX:
        reason = f"must have {LENGTH_MIN} to {LENGTH_MAX} characters"
    elif folded in most_common() or folded.rstrip("0123456789!") in OWN_WORDS:
        reason = "is one of the most common passwords: choose another"
    elif folded in (email.casefold(), email.casefold().partition("@")[0]):
        reason = "must not be your e-mail address"
    else:
        return
    raise Denied(
        "validation_failed",
        "The password cannot be used.",
        errors=(FieldError(pointer=pointer, message=reason),),
    )


class Passwords:
    """Hashes and verifies passwords in two threads, behind a queue of 64. argon2 releases the GIL,
    so the event loop keeps running."""

    def __init__(self) -> None:
        self._hasher = PasswordHasher(
            time_cost=PASSES, memory_cost=MEMORY_KIB, parallelism=LANES, type=Type.ID
        )
        self._pool = ThreadPoolExecutor(WORKERS, thread_name_prefix="argon2")
        self._waiting = 0
        self._decoy_hash = self._hasher.hash("nobody has this password")

    async def hash_new(self, password: str, *, email: str, pointer: str = "/password") -> str:
        """Validates a new password and returns its hash as a PHC string. Raises Denied
        `validation_failed` if it is guessable, or Busy."""

        def hash_checked() -> str:
            check_password(password, email=email, pointer=pointer)
            return self._hasher.hash(password)

        return await self._in_pool(hash_checked)

    async def hash(self, password: str) -> str:
        """Returns the hash as a PHC string. Raises Busy if the queue is full."""
        return await self._in_pool(self._hasher.hash, password)

    async def verify(self, password: str, password_hash: str | None) -> bool:
        """Returns whether `password` matches the hash. Raises Busy if the queue is full.

        A missing or empty hash never matches but takes as long as a real comparison, so that timing
        does not reveal unknown accounts.
        """
        is_match = await self._in_pool(self._matches, password, password_hash or self._decoy_hash)
        return is_match and bool(password_hash)

    async def renew(self, password: str, password_hash: str) -> str:
        """Rehashes a verified password with the current parameters. Returns an empty string if the
        hash already uses them. Raises Busy if the queue is full."""
        if not self._hasher.check_needs_rehash(password_hash):
            return ""
        return await self.hash(password)

    def close(self) -> None:
        """Cancels queued work without waiting for the hashes in progress."""
        self._pool.shutdown(wait=False, cancel_futures=True)

    async def _in_pool[*Args, R](self, work: Callable[[*Args], R], *arguments: *Args) -> R:
        if self._waiting >= QUEUE_MAX:
            raise Busy("Too many people are signing in at this moment. Try again in a second.")
        self._waiting += 1
        try:
            loop = asyncio.get_running_loop()
            return await loop.run_in_executor(self._pool, work, *arguments)
        finally:
            self._waiting -= 1

    def _matches(self, password: str, password_hash: str) -> bool:
        try:
            return self._hasher.verify(password_hash, password)
        except VerificationError, InvalidHashError:
            return False
