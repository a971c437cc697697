"""Stocktakes and deliveries out of files. Reading one changes nothing."""

from dataclasses import dataclass

import msgspec

from bitebyte.domain.goods.ingredient import Tracking
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu_files.code_pages import CodePage
from bitebyte.domain.menu_files.mapping import Stated
from bitebyte.domain.menu_files.sheets import SheetError
from bitebyte.domain.menu_files.stock_amounts import StockItem
from bitebyte.domain.menu_files.stock_tables import StockFile, StockFileKind, read_stock_file
from bitebyte.service.goods.kept_ingredients import KeptIngredient, with_details
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reading import At, ReadIntent
from bitebyte.service.menu_files.file_thread import FileThread
from bitebyte.service.menu_files.workbooks import WorkbookRefused, plain_cells
from bitebyte.service.people.bars import Bars


class StockPreview(msgspec.Struct, frozen=True):
    """A file, and the ingredients of the bar by id."""

    file: StockFile
    ingredients: dict[str, KeptIngredient]
    currency: str


@dataclass(frozen=True)
class StockFiles:
    """For everyone who works at the bar."""

    _backend: Backend
    _bars: Bars
    _thread: FileThread

    async def read(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        content: bytes,
        kind: StockFileKind,
        stated: Stated,
        encoding: CodePage | None,
    ) -> At[StockPreview]:
        """Raises Denied `bar_not_found`, `validation_failed` for what is no such table, or Busy."""
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        index = await self._backend.settle_flushed(intent)
        kept = await with_details(
            self._backend, await self._backend.queries.ingredients_all(bar.id)
        )

        def read() -> StockFile:
            shelf = [_item(one) for one in kept]
            try:
                data = plain_cells(content)
                return read_stock_file(
                    data, kind, shelf, stated, currency=bar.currency, encoding=encoding
                )
            except (SheetError, WorkbookRefused) as error:
                row = f"row {error.row}: " if isinstance(error, SheetError) else ""
                raise Denied(
                    "validation_failed",
                    f"The file cannot be read as a {kind}: {error}.",
                    errors=(FieldError("", f"{row}{error}"),),
                ) from None

        file = await self._thread.run(caller, read)
        return At(StockPreview(file, {one.ingredient.id: one for one in kept}, bar.currency), index)


def _item(kept: KeptIngredient) -> StockItem:
    ingredient, details = kept.ingredient, kept.details
    return StockItem(
        ingredient.id,
        ingredient.name,
        ingredient.unit,
        ingredient.base_unit,
        () if details is None else details.conversions,
        None if details is None else details.pack_unit,
        kept.barcodes,
        is_counted=ingredient.tracking == Tracking.EXACT.value,
    )
