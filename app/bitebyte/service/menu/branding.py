"""A bar's appearance, which its owners set and everyone can see."""

from collections.abc import Iterable
from dataclasses import dataclass

from bitebyte.domain.menu.branding import BarLook
from bitebyte.domain.menu.branding_commands import ChangeBarLook
from bitebyte.service.bars.bars import Bars
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.reads import At, ReadIntent


@dataclass(frozen=True)
class BarLooks:
    """Manages the accent colour and language. `Images` manages the bar's pictures."""

    _backend: Backend
    _bars: Bars

    async def one(self, bar_id: str) -> BarLook:
        return await self._backend.row_or(BarLook(bar_id))

    async def of(self, bar_ids: Iterable[str]) -> dict[str, BarLook]:
        looks = {bar_id: BarLook(bar_id) for bar_id in bar_ids}
        rows = await self._backend.rows([look.key for look in looks.values()])
        return looks | {row.bar_id: row for row in rows.values() if isinstance(row, BarLook)}

    async def change(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        accent_color: str | None,
        language: str | None,
    ) -> At[BarLook]:
        """None leaves a field unchanged, and an empty string clears it. Raises Denied
        `bar_not_found`, `owner_required` or `invalid_bar`."""
        bar = (await self._bars.find_as_owner(caller, bar_ref, intent)).value
        return await self._backend.propose(
            caller, ChangeBarLook(bar_id=bar.id, accent_color=accent_color, language=language)
        )
