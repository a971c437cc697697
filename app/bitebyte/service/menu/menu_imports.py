"""Imports a menu in two steps, preview and commit, and exports it."""

from collections.abc import AsyncIterator, Callable, Collection, Mapping
from typing import Final, Literal

import msgspec
from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember, StaffRole
from bitebyte.domain.book.party_plan import PartyPlan
from bitebyte.domain.codec import encode_command
from bitebyte.domain.inventory.ingredient import Ingredient, Tracking
from bitebyte.domain.inventory.ingredient_details import IngredientDetails
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.kernel.limits import MENU_FILE_LINES_MAX, MENU_FILE_ROWS_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.kernel.units import UNITS, Quantity
from bitebyte.domain.menu.branding import BarLook
from bitebyte.domain.menu.import_commands import (
    CreateMenuImport,
    commit_kind,
    is_kept,
    wanted_ingredients,
)
from bitebyte.domain.menu.menu_import import (
    ImportChoices,
    ImportRowError,
    MenuImport,
)
from bitebyte.domain.menu.product import ProductStatus
from bitebyte.domain.menu.translations import MenuTranslations
from bitebyte.domain.menu.unfinished_links import LinkUnfinishedLines
from bitebyte.files.menus.book_fields import NO_BOOK
from bitebyte.files.menus.catalogue import ExportScope, Omission, exported_sections, omissions
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.import_preview import MenuPreview, preview_commit
from bitebyte.files.menus.json_menu import to_json
from bitebyte.files.menus.menu_builder import MIB
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.photo_archive import photo_entries
from bitebyte.files.menus.recipe_lines import NO_OPTIONS, ReadOptions
from bitebyte.files.menus.soft_drinks import as_alcohol_free, maybe_alcohol_free
from bitebyte.files.menus.table_menu import to_csv, to_rows
from bitebyte.files.menus.text_menu import parse_text
from bitebyte.files.text.code_pages import usual_code_page
from bitebyte.measures.parser import NO_SIZES
from bitebyte.service.bars.bars import Bars
from bitebyte.service.file_io.file_thread import FileThread
from bitebyte.service.file_io.unmapped_table import Unmapped
from bitebyte.service.file_io.workbooks import WorkbookRefused, plain_cells, write_workbook
from bitebyte.service.inventory.ingredient_views import with_details
from bitebyte.service.inventory.merges import refuse_outdated_import
from bitebyte.service.inventory.recognised_kinds import RecognisedKinds
from bitebyte.service.inventory.resolver import NameMatch, Resolver
from bitebyte.service.inventory.stock_defaults import default_threshold
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.offload import computed
from bitebyte.service.kernel.preconditions import until_unchanged
from bitebyte.service.kernel.reads import At, ReadIntent
from bitebyte.service.kernel.renames import watch_menu, with_section_renames
from bitebyte.service.menu.bar_shelf import BarShelf, VenueFileShelf
from bitebyte.service.menu.current_menu import current_menu
from bitebyte.service.menu.exported_book import archive_pieces, exported_notes
from bitebyte.service.menu.host_notes import read_notes
from bitebyte.service.menu.imported_book import (
    has_notes,
    keep_menu_order,
    keep_own_photos,
    keep_own_recipes,
    needs_compact_photos,
    replaced_notes,
    with_exported_shelf,
    without_unknown_classics,
)
from bitebyte.service.menu.imported_names import (
    recognise_imported,
    suggested_matches,
    with_those_at_hand,
)
from bitebyte.service.menu.moved_shelf import MovedShelf, MoveShelf, with_moved_shelf
from bitebyte.service.menu.previewed_menu import PreviewedMenu, previewed_menu
from bitebyte.service.menu.prices import is_party
from bitebyte.service.menu.unfinished_stock import with_imported_stock

IMPORT_BYTES_MAX: Final = 6 * MIB
"""The maximum size of a parsed file as a log entry. Archives and workbooks unpack to many times
their size. A peer frame holds 16 MiB, of which earlier entries may take 8."""

FileFormat = Literal["json", "csv", "xlsx", "zip"]


class Upload(msgspec.Struct, frozen=True):
    """How a file was read. This is not replicated, so only the upload's response has it."""

    parsed: ParsedMenu
    matches: tuple[NameMatch, ...] = ()
    maybe_alcohol_free: tuple[str, ...] = ()
    namesakes: dict[str, bool] = {}
    """Whether each of the host's recipes that a collection also has is replaced, by name."""
    has_compact_photos: bool = False


class ImportOutcome(msgspec.Struct, frozen=True):
    """An import, and the effect that committing it would have on the current menu."""

    menu_import: MenuImport
    preview: MenuPreview
    upload: Upload | None = None
    menu: PreviewedMenu | None = None


class Exported(msgspec.Struct, frozen=True):
    bar: Bar
    content: bytes
    omitted: tuple[Omission, ...] = ()
    pieces: AsyncIterator[bytes] | None = None
    """An archive is streamed from here, and has no `content`."""


class MenuImports:
    def __init__(self, backend: Backend, bars: Bars, thread: FileThread) -> None:
        self._backend = backend
        self._bars = bars
        self._thread = thread

    async def upload(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        parse: Callable[[str, ReadOptions], ParsedMenu],
        options: ReadOptions = NO_OPTIONS,
        *,
        move_shelf: MoveShelf = lambda _bar, views, _aliases, _language: MovedShelf(views),
        sizes: Mapping[str, Quantity] = NO_SIZES,
        replaced: tuple[str, ...] = (),
        confirms_alcohol_free: bool = False,
    ) -> At[ImportOutcome]:
        """Stores what `parse` reads in the bar's currency as an import, without changing the menu.

        The user supplies the `options`, to which this adds the bar, and `sizes` for measures that
        have none. `move_shelf` plans the file's shelf. Invalid rows are reported in the outcome.
        Raises Denied `bar_not_found`, or `validation_failed` if the file is not a menu at all; or
        Busy.
        """
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        await self._backend.settle_flushed(intent)
        products, choices, ingredients = await self._backend.queries.menu_rows(
            bar.id, statuses=tuple(ProductStatus)
        )
        described = await with_details(self._backend, ingredients)
        aliases = await self._backend.queries.aliases(bar.id)
        in_party_mode = await is_party(self._backend, bar.id)
        links_unfinished = self._backend.supports(LinkUnfinishedLines)
        language = (await self._backend.row_or(BarLook(bar.id))).language

        def read() -> tuple[Upload, CreateMenuImport]:
            moved = move_shelf(bar, described, aliases, language)
            resolver = Resolver(RecognisedKinds(bar, moved.views), aliases)
            shelf_type = BarShelf if bar.kind == "home" else VenueFileShelf
            at_bar = replace(
                options,
                shelf=shelf_type(resolver, bar.timezone, sizes),
                menu=current_menu(products, choices, ingredients, is_party=in_party_mode),
                code_page=usual_code_page(bar.currency, bar.timezone),
            )
            parsed = keep_own_photos(parse(bar.currency, at_bar), products)
            parsed, namesakes = keep_own_recipes(parsed, products, at_bar, replaced)
            parsed = with_moved_shelf(parsed, moved)
            parsed = without_unknown_classics(with_those_at_hand(resolver, parsed))
            if links_unfinished:
                # Such a line has no suggestion to confirm, so a venue's takes every match too.
                shelf = BarShelf(resolver, bar.timezone, sizes)
                parsed = replace(parsed, products=with_imported_stock(shelf, parsed.products))
            parsed = with_exported_shelf(parsed, is_new_bar=not ingredients)
            parsed = _with_thresholds(parsed, at_bar.shelf.stock.keys(), bar.timezone)
            soft = maybe_alcohol_free(parsed, products)
            if confirms_alcohol_free:
                parsed = as_alcohol_free(parsed, frozenset(soft))
            matches = tuple(x for x in suggested_matches(resolver, parsed) if x.ingredient)
            upload = Upload(
                parsed, matches, soft, namesakes, needs_compact_photos(parsed, products)
            )
            return upload, _create_command(bar.id, keep_menu_order(parsed, products))

        upload, command = await self._thread.run(caller, bar.id, read)
        created, parsed = await self._backend.propose(caller, command), upload.parsed
        if has_notes(parsed):  # Only an owner gets this far.
            own = await read_notes(self._backend, bar.id)
            warnings = await computed(
                lambda: replaced_notes(parsed, own, products, ingredients), lines=len(products)
            )
            upload = replace(upload, parsed=replace(parsed, notes=(*warnings, *parsed.notes)))
        preview = await self._preview(caller, created.value, bar)
        menu = await self._guest_menu(caller, preview, bar)
        return At(ImportOutcome(created.value, preview, upload, menu), created.index)

    async def one(
        self, caller: Caller, bar_ref: str, import_id: str, intent: ReadIntent
    ) -> At[ImportOutcome]:
        """Returns an import, for staff. Raises Denied `bar_not_found` or `import_not_found`."""
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        menu_import = await self._backend.row(MenuImport, (import_id,), intent)
        if menu_import is None or not is_kept(menu_import, bar.id, self._backend.now_ms()):
            raise Denied("import_not_found", "This import does not exist.")
        index = await self._backend.settle_flushed(intent)
        return At(ImportOutcome(menu_import, await self._preview(caller, menu_import, bar)), index)

    async def commit(
        self, caller: Caller, bar_ref: str, import_id: str, intent: ReadIntent
    ) -> At[ImportOutcome]:
        """Applies an import to the menu atomically, and summarises the changes. Raises Denied
        `bar_not_found`, `import_not_found`, `import_has_errors` or `unit_mismatch`."""
        before = await self.one(caller, bar_ref, import_id, intent)
        upload = before.value.menu_import
        sections = await computed(
            lambda: {fold(p.name): p.section for p in upload.products if "section" not in p.kept},
            lines=len(upload.products),
        )

        async def attempt() -> At[MenuImport]:
            unchanged = await watch_menu(self._backend, upload.bar_id)
            await refuse_outdated_import(self._backend, upload)
            commit = commit_kind(upload)(bar_id=upload.bar_id, import_id=import_id)
            recognised = await recognise_imported(self._backend, upload)
            command = await with_section_renames(
                self._backend,
                upload.bar_id,
                replace(commit, unchanged=unchanged, recognised=recognised),
                lambda one: sections.get(fold(one.name)),
            )
            return await self._backend.propose(caller, command)

        committed = await until_unchanged(self._backend, attempt)
        outcome = replace(before.value, menu_import=committed.value)
        return At(outcome, committed.index)

    async def export(
        self,
        caller: Caller,
        bar_ref: str,
        intent: ReadIntent,
        *,
        file_format: FileFormat,
        scope: ExportScope = "menu",
    ) -> At[Exported]:
        """Exports the products in `scope` as a file that can be imported, and lists what the file
        omits. Only an owner's catalogue has the private notes. Raises Denied `bar_not_found`, or
        Busy."""
        bar = (await self._bars.find_as_staff(caller, bar_ref, intent)).value
        index = await self._backend.settle_flushed(intent)
        products, choices, ingredients = await self._backend.queries.menu_rows(
            bar.id, statuses=tuple(ProductStatus)
        )
        details = await self._details(ingredients)
        kinds = await self._backend.row_or(BarKinds(bar.id))
        rows = (bar, products, ingredients)
        is_table, has_photos = file_format in {"csv", "xlsx"}, file_format == "zip"
        notes = NO_BOOK
        member = await self._backend.row(BarMember, (bar.id, caller.account_id), intent)
        if member is not None and member.role == StaffRole.OWNER:
            stored = await read_notes(self._backend, bar.id)
            notes = await computed(
                lambda: exported_notes(stored, products, ingredients), lines=len(products)
            )
        lacks_notes = notes != NO_BOOK and (is_table or scope == "menu")
        book = NO_BOOK if lacks_notes else notes
        if has_photos:
            listed = (x for _, section in exported_sections(products, scope) for x in section)
            book = replace(book, photos=photo_entries(listed))
        write: dict[FileFormat, Callable[[], bytes]] = {
            "csv": lambda: to_csv(*rows, choices, scope).encode(),
            "json": lambda: to_json(*rows, details, choices, scope, kinds, book).encode(),
            "xlsx": lambda: write_workbook("Menu", to_rows(*rows, choices, scope)),
        }
        content = await self._thread.run(caller, bar.id, write[file_format if is_table else "json"])
        omitted = omissions(
            products,
            ingredients,
            choices,
            scope=scope,
            is_table=is_table,
            has_photos=has_photos,
            lacks_notes=lacks_notes,
        )
        if has_photos:
            pieces = archive_pieces(self._backend, content, book.photos)
            return At(Exported(bar, b"", tuple(omitted), pieces), index)
        return At(Exported(bar, content, tuple(omitted)), index)

    async def _details(self, ingredients: tuple[Ingredient, ...]) -> list[IngredientDetails]:
        views = await with_details(self._backend, ingredients)
        return [one.details for one in views if one.details is not None]

    async def _guest_menu(self, caller: Caller, preview: MenuPreview, bar: Bar) -> PreviewedMenu:
        plan = await self._backend.row_or(PartyPlan(bar.id))
        translations = (await self._backend.row_or(MenuTranslations(bar.id))).items
        language = (await self._backend.row_or(BarLook(bar.id))).language
        return await self._thread.run(
            caller,
            bar.id,
            lambda: previewed_menu(preview, bar.currency, plan, translations, language),
        )

    async def _preview(self, caller: Caller, menu_import: MenuImport, bar: Bar) -> MenuPreview:
        key = ImportChoices.at(menu_import.id)
        row = (await self._backend.rows((key,))).get(key)
        uploaded = row if isinstance(row, ImportChoices) else None
        products, choices, ingredients = await self._backend.queries.menu_rows(
            bar.id, statuses=tuple(ProductStatus)
        )
        details = await self._details(ingredients)
        kinds = await self._backend.row_or(BarKinds(bar.id))
        # Recognising takes time, and only an untracked bottle can be poured straight away.
        brings_stock = any(x.tracking != Tracking.EXACT for x in menu_import.ingredients)
        recognised = await recognise_imported(self._backend, menu_import) if brings_stock else ()
        rows = (products, ingredients, details, choices, uploaded, kinds, recognised)
        return await self._thread.run(
            caller, bar.id, lambda: preview_commit(menu_import, bar, *rows)
        )


def parse_upload(content: bytes, currency: str, options: ReadOptions) -> ParsedMenu:
    """Unpacks and parses in one job, so that no unpacked workbook waits in the queue.
    Raises Denied `validation_failed`."""
    parse = choose_parser(content)
    if parse is parse_text:
        try:
            content = plain_cells(content)
        except WorkbookRefused as refused:
            raise _unusable(str(refused)) from None
    parsed = parse(content, currency=currency, options=options)
    refuse_unusable(parsed)
    return parsed


def _with_thresholds(parsed: ParsedMenu, known: Collection[str], timezone: str) -> ParsedMenu:
    """Makes the threshold of a new tracked ingredient automatic if the file has none, and gives the
    automatic ones the value that applies while no drink uses them."""
    described = {fold(one.name): one for one in parsed.ingredients}
    draft = MenuImport("", "", "", 0, parsed.products, parsed.ingredients, ())
    for folded, one in wanted_ingredients(draft).items():
        is_unset = one.threshold_base is None and folded not in known and one.unit in UNITS
        if one.tracking == Tracking.EXACT and (is_unset or one.is_automatic_threshold):
            details = IngredientDetails("", one.conversions or ())
            threshold = default_threshold(one.name, one.unit, details, timezone)
            described[folded] = replace(
                one,
                is_automatic_threshold=True,
                threshold_base=threshold.base,
                threshold_amount=threshold.amount,
                threshold_unit=threshold.unit,
            )
    return replace(parsed, ingredients=tuple(described.values()))


def _create_command(bar_id: str, parsed: ParsedMenu) -> CreateMenuImport:
    """Raises Denied `validation_failed` if the command is too large to replicate or to apply."""
    command = CreateMenuImport(
        bar_id=bar_id,
        products=parsed.products,
        ingredients=parsed.ingredients,
        errors=parsed.errors,
        error_count=parsed.error_count,
        choices=parsed.choices,
        contents=parsed.contents,
        classic_notes=parsed.classic_notes,
    )
    if len(parsed.products) > MENU_FILE_ROWS_MAX:
        raise _unusable(f"it has more than {MENU_FILE_ROWS_MAX:,} drinks: split it")
    draft = MenuImport("", "", "", 0, parsed.products, parsed.ingredients, ())
    if len(wanted_ingredients(draft)) > MENU_FILE_LINES_MAX:
        raise _unusable(f"it has more than {MENU_FILE_LINES_MAX:,} ingredients: split it")
    if len(encode_command(command)) > IMPORT_BYTES_MAX:
        raise _unusable(
            f"its parsed drinks and errors exceed {IMPORT_BYTES_MAX // MIB} MiB: upload them in "
            "several files"
        )
    return command


def refuse_unusable(parsed: ParsedMenu) -> None:
    """Raises Denied `validation_failed`, listing the errors, if not even one row could be read.
    Errors in individual rows are stored with the import instead, for the user to review."""
    if parsed.products or parsed.left_out or not parsed.error_count:
        return
    if any(_is_fault_of_row(error, parsed.header_row) for error in parsed.errors):
        return
    errors = tuple(
        FieldError(
            pointer=error.column if error.column.startswith("/") else f"/{error.column}",
            message=f"row {error.row}: {error.message}",
        )
        for error in parsed.errors
    )
    reason, columns = parsed.errors[0].message, parsed.mapping
    if columns is None:
        raise _unusable(reason, errors)
    detail = f"The file cannot be imported as it is: {reason.removesuffix('.')}"
    raise Unmapped(detail if detail.endswith("?") else f"{detail}.", errors, columns)


def _is_fault_of_row(error: ImportRowError, header_row: int) -> bool:
    if error.column.startswith("/"):
        return error.column.startswith(("/sections/", "/ingredients/"))
    return error.row > header_row and error.column != ""


def _unusable(reason: str, errors: tuple[FieldError, ...] = ()) -> Denied:
    return Denied(
        "validation_failed",
        f"The file is not a menu: {reason}.",
        errors=errors or (FieldError(pointer="", message=reason),),
    )
