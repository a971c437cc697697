"""Time-based one-time codes (RFC 6238), and recovery codes for a lost authenticator."""

import hashlib
import secrets
from dataclasses import dataclass
from typing import Final

import msgspec

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.second_factor import (
    ActivateSecondFactor,
    EndSecondFactor,
    OfferSecondFactor,
    SecondFactor,
)
from bitebyte.domain.admin.stored_secrets import second_factor_place
from bitebyte.domain.kernel.results import FieldError
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.keyring import Keyring
from bitebyte.service.kernel.reads import At, ReadIntent

STEP_MS: Final = 30_000
STEPS_ASIDE: Final = 1
"""Time steps accepted on either side of now, for clock skew and slow typing (RFC 6238 §5.2)."""

CODE_LENGTH: Final = 6

RECOVERY_CODES: Final = 10
RECOVERY_BYTES: Final = 14
"""112 bits, enough to store them as a plain hash (ASVS 6.5.2). Sign-in accepts 32 characters."""


class Proof(msgspec.Struct, frozen=True):
    """The time step or recovery hash of a typed code. The state machine checks for reuse."""

    step: int = 0
    recovery_hash: str = ""


class Offer(msgspec.Struct, frozen=True):
    """A new secret for an authenticator app, which scans `uri` as a QR code."""

    secret: str
    uri: str


def prove(factor: SecondFactor | None, code: str, at_ms: int, keyring: Keyring) -> Proof:
    """Converts a typed code to a `Proof`. A wrong code gives a proof that the state machine
    refuses. Raises KeyMissing, except for a recovery code."""
    typed = "".join(code.split()).replace("-", "").upper()
    if factor is None or not factor.secret or not typed:
        return Proof()
    step = 0
    if len(typed) == CODE_LENGTH:
        secret = keyring.open(factor.secret, second_factor_place(factor.account_id))
        step = _step_of(secret, typed, at_ms)
    return Proof(step) if step else Proof(recovery_hash=_recovery_hash(typed))


@dataclass(frozen=True)
class SecondFactors:
    """Enables and disables one-time codes. Confirm the user's password before calling."""

    _backend: Backend

    async def offer(self, account: Account) -> At[Offer]:
        """Creates a secret, which takes effect once `activate` has verified a code from it. Raises
        Denied `second_factor_active`."""
        from pyotp import random_base32
        from pyotp.totp import TOTP

        secret = random_base32()
        stored = self._backend.keyring.seal(secret, second_factor_place(account.id))
        command = OfferSecondFactor(actor_id=account.id, secret=stored)
        offered = await self._backend.propose(None, command)
        uri = TOTP(secret).provisioning_uri(name=account.email, issuer_name="BiteByte")
        return At(Offer(secret, uri), offered.index)

    async def activate(self, account_id: str, code: str) -> At[tuple[str, ...]]:
        """Enables the second factor and returns recovery codes, which are stored only as hashes.
        Raises Denied `validation_failed` or `second_factor_active`."""
        factor = await self._backend.row(SecondFactor, (account_id,), ReadIntent())
        proof = prove(factor, code, self._backend.now_ms(), self._backend.keyring)
        if factor is None or not proof.step:
            raise Denied(
                "validation_failed",
                "The code does not match. Check the time on your authenticator device.",
                errors=(FieldError("/code", "is not the current code"),),
            )
        codes = tuple(_new_recovery_code() for _ in range(RECOVERY_CODES))
        command = ActivateSecondFactor(
            actor_id=account_id,
            verified_secret=factor.secret,
            step=proof.step,
            recovery_hashes=tuple(_recovery_hash(one.replace("-", "")) for one in codes),
        )
        return At(codes, (await self._backend.propose(None, command)).index)

    async def end(self, account_id: str) -> int:
        """Disables the second factor and returns the log index."""
        command = EndSecondFactor(actor_id=account_id)
        return (await self._backend.propose(None, command)).index


def _step_of(secret: str, code: str, at_ms: int) -> int:
    """Returns the time step near `at_ms` that the code matches, or 0 if there is none."""
    from pyotp.hotp import HOTP

    codes = HOTP(secret)
    now = at_ms // STEP_MS
    for step in range(now + STEPS_ASIDE, now - STEPS_ASIDE - 1, -1):
        if secrets.compare_digest(codes.at(step).encode(), code.encode()):
            return step
    return 0


def _new_recovery_code() -> str:
    """Returns hexadecimal digits in four groups of seven, which are easy to write down."""
    digits = secrets.token_hex(RECOVERY_BYTES).upper()
    return "-".join(digits[start : start + 7] for start in range(0, len(digits), 7))


def _recovery_hash(code: str) -> str:
    return hashlib.sha256(code.encode()).hexdigest()
