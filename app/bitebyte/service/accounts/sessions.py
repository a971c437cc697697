"""Sign-in, sign-out and the authentication of requests.

Every request looks up its session in the replicated state, so ending a session takes effect on all
nodes at once. A node that has lost contact with the leader catches up before it trusts its copy.
"""

import asyncio
import contextlib
from collections.abc import Generator
from typing import Final

import msgspec
import structlog

from bitebyte.domain.accounts.account import EMAIL_SCOPE, Account, Role
from bitebyte.domain.accounts.identities import AccountIdentity
from bitebyte.domain.accounts.second_factor import SecondFactor
from bitebyte.domain.accounts.sessions import (
    AccountSessions,
    ChangePassword,
    EndSession,
    EndSessions,
    NoteSession,
    OpenSession,
    Session,
)
from bitebyte.domain.bars.guests import GUEST
from bitebyte.domain.kernel.entity import Key
from bitebyte.domain.kernel.names import NameClaim, fold
from bitebyte.domain.kernel.results import FieldError
from bitebyte.node.types import NodeError
from bitebyte.repository.errors import DatabaseUnavailable
from bitebyte.service.accounts.credentials import replace_password
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.accounts.second_factor import prove
from bitebyte.service.accounts.throttle import AttemptThrottle, throttled_name
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.tokens import TokenSource, is_api_key, is_token, token_hash
from bitebyte.telemetry.catalogue.requests import RequestMetrics

SESSION_LIFETIME_MS: Final = 12 * 60 * 60 * 1000
"""Twelve hours from sign-in, regardless of activity: enough for a guest's evening."""

STAFF_SESSION_LIFETIME_MS: Final = 30 * 24 * 60 * 60 * 1000
"""Long enough that a staff device is signed out by the idle timeout, not during service. It does
not slide with use, because revocation finds a device's PIN sessions by their shared expiry."""

DEVICE_KNOWN_S: Final = 400 * 24 * 3600
"""How long a device stays known after a sign-in: the longest cookie life (RFC 6265bis §5.5)."""

NOTES_AT_ONCE_MAX: Final = 100
"""The limit on concurrent writes of a session's last use. Excess ones wait for the next request."""

LEADER_CONTACT_AGE_S_MAX: Final = 1.0
"""How long a node may go without hearing from the leader and still trust its copy of a session."""


_REFUSALS: Final = {"too_many_attempts": "throttled", "second_factor_required": "code_needed"}
"""The metric label for each error code. All other codes count as `refused`."""

log = structlog.get_logger()


class SignedIn(msgspec.Struct, frozen=True):
    """A new session. Only the hash of `token` is stored."""

    token: str
    session: Session
    account: Account
    known_device: str | None = None
    """The client's device cookie from which this account has signed in before, if any."""


class Sessions:
    def __init__(
        self,
        backend: Backend,
        passwords: Passwords,
        throttle: AttemptThrottle,
        new_token: TokenSource,
        metrics: RequestMetrics,
    ) -> None:
        self._backend = backend
        self._passwords = passwords
        self._throttle = throttle
        self._new_token = new_token
        self._metrics = metrics
        self._notes: dict[str, asyncio.Task[None]] = {}

    async def sign_in(
        self,
        email: str,
        password: str,
        *,
        code: str,
        address: str,
        user_agent: str,
        devices: tuple[str, ...] = (),
    ) -> At[SignedIn]:
        """Opens a session, given the password and, if enabled, a one-time code.

        `devices` are the token hashes of the client's earlier sessions. One that belongs to this
        account earns the client its own limit on failed attempts, and grants nothing else.

        Raises Denied `invalid_credentials` (after the same work for an unknown address as for a
        wrong password), `second_factor_required` or `second_factor_invalid` (both only after a
        correct password), or `too_many_attempts`; or Busy.
        """
        with counting_sign_in(self._metrics):
            # The account, its password or the device may be newer than this node's state.
            await self._backend.catch_up()
            account = await account_of_email(self._backend, email)
            device = await self._known_device(account, devices)
            name = fold(email) if account is None else throttled_name(account)
            async with self._throttle.guarding(name, address, device=device) as still_allowed:
                verified = await self._verify(password, account)
                if account is None or not verified:
                    log.info("session.refused", address=address, is_known=account is not None)
                    raise Denied(
                        "invalid_credentials", "The e-mail address or the password is wrong."
                    )
                await still_allowed()
                signed_in = await self._open(account, password, code=code, user_agent=user_agent)
        log.info("session.opened", account_id=account.id, address=address)
        return At(msgspec.structs.replace(signed_in.value, known_device=device), signed_in.index)

    async def _known_device(self, account: Account | None, devices: tuple[str, ...]) -> str | None:
        """Returns the first of `devices` from which the account has signed in before. Ended
        sessions stay in the replicated state, so every node can check this."""
        if not devices:
            return None
        keys = {device: Key(Session.KIND, (device,)) for device in devices}
        sessions = await self._backend.node.rows(tuple(keys.values()))
        since_ms = self._backend.now_ms() - 1000 * DEVICE_KNOWN_S
        for device, key in keys.items():
            session = sessions.get(key)
            if (
                account is not None
                and isinstance(session, Session)
                and session.account_id == account.id
                and session.created_at_ms > since_ms
            ):
                return device
        return None

    async def sign_out(self, caller: Caller) -> int:
        """Ends the caller's session on every node, and returns the log index."""
        ended = await self._backend.propose(caller, EndSession(token_hash=caller.token_hash))
        return ended.index

    async def end_replaced(self, token: str) -> None:
        """Ends a session that the browser has replaced with a new one. A table guest's session is
        kept, because notifications about their open orders depend on it.

        Cluster errors are only logged: the new session is open and may have used a one-time code.
        """
        try:
            caller = await self.authenticate(token)
            account = await self._backend.row(Account, (caller.account_id,), ReadIntent())
            if account is not None and account.role != GUEST:
                await self.sign_out(caller)
        except Denied:
            return
        except (NodeError, DatabaseUnavailable) as error:
            log.warning("session.not_ended", reason=str(error))

    async def all_live(self, caller: Caller, intent: ReadIntent) -> At[tuple[Session, ...]]:
        """Returns the caller's live sessions, newest first."""
        index = await self._backend.settle(intent)
        listed = await self._backend.row(AccountSessions, (caller.account_id,), intent)
        keys = [Key(Session.KIND, (one,)) for one in (listed.token_hashes if listed else ())]
        found = await self._backend.rows(keys)
        sessions = [one for key in reversed(keys) if isinstance(one := found.get(key), Session)]
        return At(tuple(session for session in sessions if self._is_live(session)), index)

    async def end_one(self, caller: Caller, session_id: str, intent: ReadIntent) -> int:
        """Ends one of the caller's sessions on every node. Raises Denied `session_not_found`."""
        for session in (await self.all_live(caller, intent)).value:
            if session.id == session_id:
                return await self.sign_out(_caller(session))
        raise Denied("session_not_found", "This session does not exist or has ended.")

    async def end_all(self, caller: Caller) -> int:
        """Ends all of the caller's sessions on every node, including the current one."""
        ended = await self._backend.propose(caller, EndSessions())
        log.info("session.all_ended", account_id=caller.account_id)
        return ended.index

    async def change_password(
        self, caller: Caller, *, current: str, new: str, address: str
    ) -> At[Account]:
        """Changes the password, and revokes the account's PINs and other sessions. Raises Denied
        `password_wrong`, `validation_failed` or `too_many_attempts`, or Busy."""
        account = await self.confirm_password(caller, current, address=address)
        password_hash = await self._passwords.hash_new(
            new, email=account.email, pointer="/new_password"
        )
        changed = await replace_password(
            self._backend,
            ChangePassword(
                actor_id=account.id,
                verified_password_hash=account.password_hash,
                password_hash=password_hash,
                kept_token_hash=caller.token_hash,
            ),
        )
        log.info("account.password_changed", account_id=account.id, address=address)
        return changed

    async def confirm_password(self, caller: Caller, password: str, *, address: str) -> Account:
        """Checks the caller's password before a sensitive action, in case their device was left
        unattended. It may be empty just after the caller has authenticated at the single sign-on
        provider. Raises Denied `password_wrong` or `too_many_attempts`, or Busy."""
        account = await self._backend.row(Account, (caller.account_id,), ReadIntent())
        if account is None:
            raise not_authenticated()
        if not password and await self._is_confirmed(caller):
            return account
        name, device = throttled_name(account), caller.token_hash
        async with self._throttle.guarding(name, address, device=device) as still_allowed:
            if not await self._verify(password, account):
                log.info("account.password_refused", account_id=account.id, address=address)
                raise Denied(
                    "password_wrong",
                    "The current password is wrong.",
                    errors=(FieldError("/current_password", "is not your password"),),
                )
            await still_allowed()
        return account

    async def _is_confirmed(self, caller: Caller) -> bool:
        await self._backend.catch_up()  # Another node may just have confirmed or unlinked.
        identity = await self._backend.row_or(AccountIdentity(caller.account_id))
        return identity.confirms(caller.token_hash, self._backend.now_ms())

    async def authenticate(self, token: str) -> Caller:
        """Returns the caller that `token` identifies. Raises Denied `not_authenticated`, or
        NoLeader if this node is cut off and its copy of the session may be stale."""
        if not is_token(token):
            raise not_authenticated()
        if not self.is_in_touch():
            await self._backend.catch_up()
        return await self._find(token_hash(token))

    async def authenticate_key(self, key: str) -> Caller:
        """Returns the caller that an API key identifies. Raises like `authenticate`, which never
        accepts a key, so that a key in a cookie can neither be used nor signed out."""
        if not self.is_in_touch():
            await self._backend.catch_up()
        try:
            return await self._find(token_hash(key))
        except Denied:
            raise Denied("not_authenticated", "This API key is wrong or was revoked.") from None

    async def remembered(self, token: str) -> Caller | None:
        """Authenticates from local state, even if this node is cut off. Use it only for data that a
        user may still see just after signing out. Raises DatabaseUnavailable."""
        if not is_token(token):
            return None
        key = Session.at(token_hash(token))
        session = (await self._backend.rows((key,))).get(key)
        if not isinstance(session, Session) or not self._is_live(session):
            return None
        return _caller(session)

    async def check(self, caller: Caller) -> None:
        """Checks that the caller's session is still live. Raises Denied `not_authenticated`, or
        NoLeader if this node is cut off."""
        if not self.is_in_touch():
            await self._backend.catch_up()
        await self._find(caller.token_hash)

    async def _find(self, hashed: str) -> Caller:
        key = Key(Session.KIND, (hashed,))
        session = await self._backend.gathered.row(key)
        if session is None:
            await self._backend.catch_up()
            session = (await self._backend.node.rows((key,))).get(key)
        if session is None:
            raise not_authenticated()
        assert isinstance(session, Session), "a session key holds a session"
        if not self._is_live(session):
            raise not_authenticated()
        self._note_use(session)
        return _caller(session)

    def _note_use(self, session: Session) -> None:
        """Occasionally records the session's last use, in the background."""
        now_ms = self._backend.now_ms()
        hashed = session.token_hash
        if (
            session.is_use_news(now_ms)
            and hashed not in self._notes
            and len(self._notes) < NOTES_AT_ONCE_MAX
        ):
            task = asyncio.create_task(self._note(hashed, session.account_id, now_ms))
            self._notes[hashed] = task
            task.add_done_callback(lambda _: self._notes.pop(hashed, None))

    async def _note(self, hashed: str, account_id: str, now_ms: int) -> None:
        # If this fails, a later request retries. The idle timeout is hours away.
        with contextlib.suppress(NodeError, Denied):
            await self._backend.propose(
                None, NoteSession(at_ms=now_ms, actor_id=account_id, token_hash=hashed)
            )

    def authenticate_at_once(self, token: str) -> Caller | None:
        """The non-blocking fast path of `authenticate`. None means unknown, not invalid."""
        is_well_formed = is_token(token) or is_api_key(token)
        session = self._live_at_once(token_hash(token)) if is_well_formed else None
        return None if session is None else _caller(session)

    def check_at_once(self, caller: Caller) -> bool:
        """The non-blocking fast path of `check`. False means unknown, not invalid."""
        return self._live_at_once(caller.token_hash) is not None

    def _live_at_once(self, hashed: str) -> Session | None:
        return self._live_in_memory(hashed, self._backend.now_ms()) if self.is_in_touch() else None

    def _live_in_memory(self, hashed: str, now_ms: int) -> Session | None:
        session = self._backend.node.row_in_memory(Key(Session.KIND, (hashed,)))
        if (
            not isinstance(session, Session)
            or not session.is_live(now_ms)
            or session.is_use_news(now_ms)
        ):
            return None
        return session

    def remaining_ms(self, caller: Caller) -> int:
        """Returns the time until the caller's session expires, if it stays in use."""
        return max(0, caller.expires_at_ms - self._backend.now_ms())

    def is_in_touch(self) -> bool:
        """Returns whether this node has heard from the leader within the last second."""
        return self._backend.node.leader_contact_age_s <= LEADER_CONTACT_AGE_S_MAX

    def _is_live(self, session: Session) -> bool:
        return session.is_live(self._backend.now_ms())

    async def _verify(self, password: str, account: Account | None) -> bool:
        return await self._passwords.verify(
            password, None if account is None else account.password_hash
        )

    async def _open(
        self, account: Account, password: str, *, code: str, user_agent: str
    ) -> At[SignedIn]:
        now_ms = self._backend.now_ms()
        factor = await self._backend.row(SecondFactor, (account.id,), ReadIntent())
        proof = prove(factor, code, now_ms, self._backend.keyring)
        token = self._new_token()
        opened = await self._backend.propose(
            None,
            OpenSession(
                at_ms=now_ms,
                actor_id=account.id,
                token_hash=token_hash(token),
                expires_at_ms=now_ms + session_lifetime_ms(account),
                verified_password_hash=account.password_hash,
                user_agent=user_agent,
                factor_step=proof.step,
                recovery_hash=proof.recovery_hash,
                renewed_password_hash=await self._passwords.renew(password, account.password_hash),
            ),
        )
        return At(SignedIn(token=token, session=opened.value, account=account), opened.index)


@contextlib.contextmanager
def counting_sign_in(metrics: RequestMetrics) -> Generator[None]:
    """Wraps an attempt to sign in, and counts its outcome."""
    outcome = "failed"
    try:
        yield
        outcome = "signed_in"
    except Denied as denied:
        outcome = _REFUSALS.get(denied.code, "refused")
        raise
    finally:
        metrics.sign_ins.at(outcome).inc()


async def account_of_email(backend: Backend, email: str) -> Account | None:
    """Returns the account with this address, as far as this node knows."""
    claim = await backend.row_or(NameClaim(EMAIL_SCOPE, fold(email), ""))
    if not claim.holder_id:
        return None
    return await backend.row(Account, (claim.holder_id,), ReadIntent(denies_at_once=True))


def session_lifetime_ms(account: Account) -> int:
    """Returns how long a new session of this account lasts while it is in use."""
    return STAFF_SESSION_LIFETIME_MS if account.role == Role.MERCHANT else SESSION_LIFETIME_MS


def not_authenticated() -> Denied:
    return Denied("not_authenticated", "Sign in first: there is no valid session here.")


def _caller(session: Session) -> Caller:
    return Caller(
        account_id=session.account_id,
        token_hash=session.token_hash,
        expires_at_ms=session.expires_at_ms,
        pin_bar_id=session.pin_bar_id,
        key_bar_id=session.key_bar_id,
        is_read_only=session.is_read_only,
    )
