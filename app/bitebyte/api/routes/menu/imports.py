"""Staff routes for importing a menu (preview, then commit) and exporting it."""

from functools import partial
from typing import Annotated, Final, Literal

from fastapi import Path, Query, Request, Response
from pydantic import AfterValidator, StringConstraints

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices, limit_rate
from bitebyte.api.http.response_types import FileAnswer, StreamedFile
from bitebyte.api.http.routing import Routes
from bitebyte.api.http.spreadsheets import CSV, XLSX, ByteOrderMark
from bitebyte.api.http.strict_route import UploadRoute
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.column_mappings import StatedMapping
from bitebyte.api.schemas.fields import Id
from bitebyte.api.schemas.menu.imports import ImportAnswer, shown_import
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.files.menus.catalogue import IN_NO_MENU_FILE, ExportScope
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.tables.csv_writer import with_bom
from bitebyte.files.text.code_pages import CodePage
from bitebyte.measures.parser import parse_stated_sizes
from bitebyte.service.kernel.reads import At
from bitebyte.service.menu.menu_imports import FileFormat, parse_upload
from bitebyte.service.shelf.shelf_move import move_shelf

router = Routes("menu", route_class=UploadRoute)

ImportId = Annotated[Id, Path(description="Id of the import.")]

SIZES_LENGTH_MAX: Final = 1_000
"""The maximum length of `sizes`: twice what is needed to give a size for every variable measure."""
FILE_NAME_LENGTH_MAX: Final = 255
CONFIRMED_MAX: Final = 200
"""About as many names as fit into a request line."""


def _check_sizes(text: str) -> str:
    parse_stated_sizes(text)
    return text


StatedSizes = Annotated[
    str, StringConstraints(max_length=SIZES_LENGTH_MAX), AfterValidator(_check_sizes)
]

DrinkNames = list[Annotated[str, StringConstraints(max_length=NAME_LENGTH_MAX)]]

_CSV_EXAMPLE: Final = """\
section,product,description,price,ingredient,amount,unit,optional
Sours,Daiquiri,"Rum, lime, sugar",9.50,White rum,60,ml,
,,,,Lime juice,Juice of 1/2,,
,,,,Sugar syrup,1-2,tsp,
,,,,Lime wheel,1,,yes
"""

_JSON_EXAMPLE: Final = {
    "format": "bitebyte-menu",
    "version": 1,
    "currency": "EUR",
    "sections": [
        {
            "name": "Sours",
            "products": [
                {
                    "name": "Daiquiri",
                    "price_minor": 950,
                    "recipe": [{"ingredient": "White rum", "amount": "2", "unit": "oz"}],
                }
            ],
        }
    ],
}

_MEDIA_TYPES: Final[dict[FileFormat, str]] = {
    "json": "application/json",
    "csv": CSV,
    "xlsx": XLSX,
    "zip": "application/zip",
}

_FILE_DOC = {
    "required": True,
    "description": "At most 8 MiB and 5,000 drinks. The format is detected from the content.",
    "content": {
        "text/csv": {
            "schema": {
                "type": "string",
                "description": "One row per recipe line, with the columns"
                " section,product,description,price,ingredient,amount,unit,optional."
                " The product columns may stay empty after a product's first row."
                " `amount` and `unit` may hold measures as recipes spell them, such as"
                " `1 1/2` `oz` or `Juice of 1/2`.",
            },
            "example": _CSV_EXAMPLE,
        },
        "application/json": {
            "schema": {"type": "object", "description": "The JSON export format."},
            "example": _JSON_EXAMPLE,
        },
        XLSX: {
            "schema": {
                "type": "string",
                "format": "binary",
                "description": "A workbook (.xlsx, .ods, .xls) with the same columns as the CSV.",
            }
        },
        "application/zip": {
            "schema": {
                "type": "string",
                "format": "binary",
                "description": "Markdown, text, JSON or YAML recipes, an export from Bar Assistant,"
                " Mealie, Nextcloud Cookbook, Paprika or Tandoor, or an export with photos. Photos"
                " are only matched by name, so their entries may be empty. The response lists the"
                " `photos` to upload after the commit. One in an inner archive is named like"
                " `12.zip/image.jpeg`, and Paprika's `photo_data` like"
                " `Sour.paprikarecipe/photo.jpg`.",
            }
        },
    },
}


@router.on(
    "POST /bars/{bar}/menu-imports",
    "Upload a menu",
    "The import preview; the menu is not changed yet",
    429,
    status=201,
    body=_FILE_DOC,
    location="/bars/{bar_id}/menu-imports/{id}",
)
async def upload_menu(
    bar: BarRef,
    request: Request,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    stated: StatedMapping,
    confirm: Annotated[
        DrinkNames,
        Query(
            default_factory=list[str],
            max_length=CONFIRMED_MAX,
            description="A drink to import although its recipe is `incomplete`, or `*` for all."
            " Repeatable.",
        ),
    ],
    replace: Annotated[
        DrinkNames,
        Query(
            default_factory=list[str],
            max_length=CONFIRMED_MAX,
            description="A drink in `namesakes` whose recipe the file's is to replace, or `*` for"
            " all. Repeatable.",
        ),
    ],
    sizes: Annotated[
        StatedSizes,
        Query(
            description="This bar's sizes for measures that vary, such as a shot.",
            examples=["shot:4 cl; part:1 oz"],
        ),
    ] = "",
    faulty: Annotated[
        Literal["refuse", "leave_out"],
        Query(description="Whether an invalid row blocks the whole file or only its product."),
    ] = "refuse",
    encoding: Annotated[
        CodePage | None,
        Query(description="IANA name of the encoding, if not Unicode or the region's code page."),
    ] = None,
    alcohol_free: Annotated[
        bool,
        Query(
            description="Give the drinks in `maybe_alcohol_free` an ABV of 0. Otherwise guests see"
            " them under another heading."
        ),
    ] = False,
    file_name: Annotated[
        str,
        Query(
            max_length=FILE_NAME_LENGTH_MAX,
            description="The file's name. A Markdown recipe without a title is named after it.",
            examples=["paper-plane.md"],
        ),
    ] = "",
) -> At[ImportAnswer]:
    """Returns a preview: the menu as guests would get it, how each recipe line was parsed or why it
    was rejected, and what would change. Commit it within a day.

    Lists up to 5,000 invalid rows. 422 if the file is not a menu, or if a required question about
    its columns is open; the problem then has a `mapping`.
    """
    limit_rate(request, "uploads", caller)
    options = ReadOptions(
        file_name=file_name,
        encoding=encoding,
        stated=stated,
        leaves_out_faulty=faulty == "leave_out",
        confirmed=frozenset(map(fold, confirm)),
    )
    content = await request.body()
    uploaded = await services.menu_imports.upload(
        caller,
        bar,
        intent,
        partial(parse_upload, content),
        options,
        move_shelf=partial(move_shelf, content),
        sizes=parse_stated_sizes(sizes),
        replaced=tuple(replace),
        confirms_alcohol_free=alcohol_free,
    )
    return await shown_import(uploaded)


@router.on("GET /bars/{bar}/menu-imports/{import_id}", "Get a menu import", "The import")
async def get_menu_import(
    bar: BarRef, import_id: ImportId, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[ImportAnswer]:
    """The import's contents and whether it was committed."""
    found = await services.menu_imports.one(caller, bar, import_id, intent)
    return await shown_import(found)


@router.on(
    "POST /bars/{bar}/menu-imports/{import_id}/commit",
    "Commit a menu import",
    "The committed import",
    409,
)
async def commit_menu_import(
    bar: BarRef, import_id: ImportId, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[ImportAnswer]:
    """Atomic and idempotent. 409 `import_has_errors` if the preview has `errors`, or if the file
    has sizes for a drink whose options have changed since the upload."""
    committed = await services.menu_imports.commit(caller, bar, import_id, intent)
    return await shown_import(committed)


@router.on(
    "GET /bars/{bar}/menu-export",
    "Export the menu",
    "The exported menu",
    content={
        "application/json": {"schema": {"type": "object"}},
        "text/csv": {"schema": {"type": "string"}},
        XLSX: {"schema": {"type": "string", "format": "binary"}},
        "application/zip": {"schema": {"type": "string", "format": "binary"}},
    },
)
async def export_menu(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    format: Annotated[FileFormat, Query()] = "json",
    scope: Annotated[
        ExportScope,
        Query(
            description="`menu`: the drinks that guests see. `catalogue`: also hidden, archived and"
            " unpriced drinks, each with its `menu_status`."
        ),
    ] = "catalogue",
    bom: ByteOrderMark = False,
) -> Response:
    """The file can be imported into any bar. If it has prices, the currency must be the same.

    The `BiteByte-Omitted` header lists what this bar has and the file lacks: `unlisted_products`,
    `ingredient_contents`, `ingredient_settings`, `translations`, `sources`, `method_answers`,
    `notes` (an owner's ratings and notes), `images` or `batch_recipes`. The JSON catalogue has all
    but the last two; `Link` points to it if it has more than this file. `zip` is the JSON file with
    the drinks' images.
    """
    exported = await services.menu_imports.export(
        caller, bar, intent, file_format=format, scope=scope
    )
    file = exported.value
    name = f"{file.bar.slug}-menu.{format}"
    content = with_bom(file.content.decode()) if bom and format == "csv" else file.content
    response = (
        FileAnswer(content, _MEDIA_TYPES[format], index=exported.index, name=name)
        if file.pieces is None
        else StreamedFile(file.pieces, _MEDIA_TYPES[format], index=exported.index, name=name)
    )
    if file.omitted:
        response.headers["BiteByte-Omitted"] = ", ".join(file.omitted)
    if not IN_NO_MENU_FILE.issuperset(file.omitted):
        response.headers["Link"] = '<menu-export?format=json>; rel="alternate"'
    return response
