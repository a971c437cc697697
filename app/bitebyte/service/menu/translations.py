"""Lets staff read and edit the menu's translations. Guests receive them with the menu."""

from collections.abc import Sequence
from dataclasses import dataclass

from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.translations import (
    TRANSLATED_TEXTS_MAX,
    MenuTranslations,
    TranslatedText,
    TranslateMenu,
)
from bitebyte.service.bars.bars import Bars
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.preconditions import until_unchanged, watch
from bitebyte.service.kernel.reads import At, ReadIntent


@dataclass(frozen=True)
class Translations:
    _backend: Backend
    _bars: Bars

    async def all_of_bar(
        self, caller: Caller, bar_ref: str, intent: ReadIntent
    ) -> At[MenuTranslations]:
        """Returns all translations, for staff. Raises Denied `bar_not_found`."""
        bar = await self._bars.find_as_staff(caller, bar_ref, intent)
        return At(await self._backend.row_or(MenuTranslations(bar.value.id)), bar.index)

    async def replace(
        self, caller: Caller, bar_ref: str, intent: ReadIntent, items: tuple[TranslatedText, ...]
    ) -> At[MenuTranslations]:
        """Replaces all translations. Raises Denied `bar_not_found`, `owner_required` or
        `invalid_translations`."""
        bar = await self._bars.find_as_owner(caller, bar_ref, intent)
        return await self._backend.propose(caller, TranslateMenu(bar_id=bar.value.id, items=items))

    async def add(self, caller: Caller, bar_id: str, texts: Sequence[TranslatedText]) -> None:
        """Adds translations as far as there is room, without overwriting the bar's own. Raises the
        errors of `replace`, or Busy."""

        async def attempt() -> None:
            unchanged = await watch(self._backend, (MenuTranslations.at(bar_id), ""))
            own = (await self._backend.row_or(MenuTranslations(bar_id))).items
            items = {fold(item.text): item for item in own}
            for text in texts:
                if text.translations and len(items) < TRANSLATED_TEXTS_MAX:
                    items.setdefault(fold(text.text), text)
            if len(items) > len(own):
                command = TranslateMenu(
                    bar_id=bar_id, items=(*items.values(),), unchanged=unchanged
                )
                await self._backend.propose(caller, command)

        await until_unchanged(self._backend, attempt)
