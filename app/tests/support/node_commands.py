"""Simple commands for node tests that do not depend on a command's effect."""

import uuid

from bitebyte.domain.accounts.account import RegisterAccount


def register(email: str) -> RegisterAccount:
    return RegisterAccount(
        id=str(uuid.uuid4()),
        at_ms=1_800_000_000_000,
        email=email,
        display_name="Ada",
        role="customer",
        password_hash="not a hash",
    )
