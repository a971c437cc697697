"""Each signed-in user's favourite drinks."""

from dataclasses import dataclass

from bitebyte.domain.menu.favourite_commands import MarkFavourite
from bitebyte.domain.menu.favourites import Favourite, Favourites
from bitebyte.service.bars.bars import Bars
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.reads import At, ReadIntent


@dataclass(frozen=True)
class FavouriteDrinks:
    _backend: Backend
    _bars: Bars

    async def of(
        self, caller: Caller, intent: ReadIntent, *, bar_ref: str | None
    ) -> At[tuple[Favourite, ...]]:
        """Returns the caller's favourites, newest first and at most `FAVOURITES_MAX`, optionally
        for one bar. Raises Denied `bar_not_found`."""
        bar = None if bar_ref is None else await self._bars.find(bar_ref, intent)
        index = await self._backend.settle(intent)
        drinks = (await self._backend.row_or(Favourites(caller.account_id))).drinks
        drinks = tuple(drink for drink in drinks if caller.may_see(drink.bar_id))
        if bar is not None:
            drinks = tuple(drink for drink in drinks if drink.bar_id == bar.value.id)
        return At(drinks, index)

    async def mark(self, caller: Caller, product_id: str, *, is_favourite: bool) -> int:
        """Adds or removes a favourite, and returns the log index. Raises Denied `product_not_found`
        or `favourite_limit_reached`."""
        command = MarkFavourite(product_id=product_id, is_favourite=is_favourite)
        return (await self._backend.propose(caller, command)).index
