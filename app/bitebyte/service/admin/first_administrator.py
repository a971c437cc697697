"""Appoints the first administrator: a home bar's first owner, or the user in a mounted Secret."""

from dataclasses import dataclass, field

import structlog

from bitebyte.domain.accounts.installation import SETUP_LINK_LEVEL, Installation, Policy
from bitebyte.domain.admin.first_administrator import AwaitFirstOwner, CreateAdministrator
from bitebyte.domain.kernel.limits import NEW_BAR_OPEN_DRINKS_MAX
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.accounts.sessions import account_of_email
from bitebyte.service.bars.bar_settings import BarSettings
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.slugs import spell_slug
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import Consistency, ReadIntent

log = structlog.get_logger()


@dataclass(frozen=True)
class Setup:
    """The initial administrator, policies and, if `bar` is set, the first bar."""

    email: str
    password: str = field(repr=False)
    registration: Policy
    bar_opening: Policy
    bar: str | None
    currency: str
    timezone: str


def awaits_setup_folder(backend: Backend, site: Installation) -> bool:
    """Returns whether the site is closed to new accounts and bars until the setup folder has
    created its first administrator. Once false, this stays false, so the check needs no command."""
    return backend.has_setup_folder and _is_undecided(site)


def _is_undecided(site: Installation) -> bool:
    return not (site.awaits_first_owner or site.is_set_up or site.administrator_ids)


async def close_until_setup(backend: Backend) -> None:
    """Refuses a new account or bar while the site awaits its setup folder, and makes sure that the
    state machine will ask for a setup link if the site needs one. A visitor can arrive before
    `bitebyte serve` has closed the site, or before the cluster has reached the level that keeps it
    closed. Raises Denied `registration_closed`, `not_yet_supported`, or as `Backend.propose`
    does."""
    site = await backend.row_or(Installation())
    if backend.requires_setup_link and _is_undecided(site):
        await _await_first_owner(backend, None)
        site = await backend.row_or(Installation())
    if awaits_setup_folder(backend, site):
        await backend.catch_up()  # The leader may just have set the site up.
        if awaits_setup_folder(backend, await backend.row_or(Installation())):
            raise Denied("registration_closed", "This site has not been set up yet.")
    if site.awaits_first_owner and backend.node.cluster.cluster_version < SETUP_LINK_LEVEL:
        raise Denied("not_yet_supported", "Set this site up once all its machines are upgraded.")


async def _await_first_owner(backend: Backend, bar_opening: Policy | None) -> None:
    if not await _has_bars(backend) and not (await backend.row_or(Installation())).is_set_up:
        await backend.propose(None, AwaitFirstOwner(bar_opening=bar_opening))


async def _has_bars(backend: Backend) -> bool:
    await backend.settle_flushed(ReadIntent(Consistency.LINEARIZABLE))
    return bool((await backend.queries.search_bars("", 1)).items)


@dataclass(frozen=True)
class FirstStart:
    """Sets up a new site. All methods are idempotent, and do nothing once the site is set up."""

    _backend: Backend
    _bars: Bars
    _bar_settings: BarSettings
    _passwords: Passwords

    async def is_due(self) -> bool:
        """Returns whether the site still needs setting up, according to this node's state."""
        return not (await self._backend.row_or(Installation())).is_set_up

    async def is_closed(self) -> bool:
        """Returns whether the site admits nobody until `set_up` has succeeded."""
        return awaits_setup_folder(self._backend, await self._backend.row_or(Installation()))

    async def await_first_owner(self, bar_opening: Policy | None) -> None:
        """Arranges for the first bar's owner to become the administrator, unless a bar exists."""
        await _await_first_owner(self._backend, bar_opening)

    async def set_up(self, setup: Setup) -> None:
        """Creates the administrator, and the bar if the site has none. Raises Denied
        `validation_failed` for a weak password, or `email_taken`."""
        has_bars = await _has_bars(self._backend)
        site = await self._backend.row_or(Installation())
        if site.is_set_up:
            return
        if site.administrator_ids:
            account_id = site.administrator_ids[0]
        else:
            command = CreateAdministrator(
                email=setup.email,
                display_name=setup.email.partition("@")[0],
                password_hash=await self._password_hash(setup),
                registration=setup.registration,
                bar_opening=setup.bar_opening,
                awaits_bar=setup.bar is not None and not has_bars,
            )
            account_id = (await self._backend.propose(None, command)).value
            log.info("setup.administrator_created", account_id=account_id)
        if setup.bar is not None and await self.is_due():
            owner = Caller(account_id, "", 0)
            # The slug is fixed, so this is refused if an earlier attempt did succeed.
            opened = await self._bars.open(
                owner,
                name=setup.bar,
                slug=spell_slug(setup.bar),
                currency=setup.currency,
                timezone=setup.timezone,
                day_begins_at=None,
            )
            await self._bar_settings.cap_new_bar(owner, opened, NEW_BAR_OPEN_DRINKS_MAX)

    async def _password_hash(self, setup: Setup) -> str:
        account = await account_of_email(self._backend, setup.email)
        if account and await self._passwords.verify(setup.password, account.password_hash):
            return account.password_hash
        return await self._passwords.hash_new(setup.password, email=setup.email)
