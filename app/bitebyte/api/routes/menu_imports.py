"""Menu upload in two steps, and export; for those who work at the bar."""

from typing import Annotated, Final, Literal

from fastapi import Path, Query, Request, Response
from pydantic import AfterValidator, StringConstraints

from bitebyte.api.http.answers import FileAnswer
from bitebyte.api.http.deps import OwnRead, SignedIn, WithServices, limit_rate
from bitebyte.api.http.route import UploadRoute
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars import BarRef
from bitebyte.api.schemas.fields import Id
from bitebyte.api.schemas.menu_import_answers import ImportAnswer, import_answer
from bitebyte.domain.measures.reading import parse_stated_sizes
from bitebyte.domain.menu_files.code_pages import CodePage
from bitebyte.service.kernel.reading import At
from bitebyte.service.menu_files.menu_imports import FileFormat

router = Routes("menu", route_class=UploadRoute)

ImportId = Annotated[Id, Path(description="Id of the import.")]

SIZES_LENGTH_MAX: Final = 1_000
"""Characters of what an upload states; all measures without a size take half as many."""


def _check_sizes(text: str) -> str:
    parse_stated_sizes(text)
    return text


StatedSizes = Annotated[
    str, StringConstraints(max_length=SIZES_LENGTH_MAX), AfterValidator(_check_sizes)
]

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

_XLSX: Final = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
_MEDIA_TYPES: Final[dict[FileFormat, str]] = {
    "json": "application/json",
    "csv": "text/csv; charset=utf-8",
    "xlsx": _XLSX,
}

_FILE_DOC = {
    "required": True,
    "description": "At most 2 MiB and 5,000 rows. The type does not matter.",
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
            "schema": {"type": "object", "description": "What the JSON export gives."},
            "example": _JSON_EXAMPLE,
        },
        _XLSX: {
            "schema": {
                "type": "string",
                "format": "binary",
                "description": "A workbook (.xlsx, .ods, .xls) with such a table in a sheet.",
            }
        },
    },
}


@router.on(
    "POST /bars/{bar}/menu-imports",
    "Upload a menu",
    "What the file holds. Nothing changed yet",
    429,
    status=201,
    body=_FILE_DOC,
    location="/bars/{bar_id}/menu-imports/{id}",
)
async def upload_menu(
    bar: BarRef,
    request: Request,
    caller: SignedIn,
    intent: OwnRead,
    services: WithServices,
    sizes: Annotated[
        StatedSizes,
        Query(
            description="What measures without a size of their own hold at this bar.",
            examples=["shot:4 cl; part:1 oz"],
        ),
    ] = "",
    faulty: Annotated[
        Literal["refuse", "leave_out"],
        Query(description="Whether a bad row holds up the whole file, or only its product."),
    ] = "refuse",
    encoding: Annotated[
        CodePage | None, Query(description="Of a CSV file that does not tell, by IANA name.")
    ] = None,
) -> At[ImportAnswer]:
    """A preview: how every recipe line was read or why it was refused, and what would change.

    Lists every bad row (the first 5,000). A file that is no menu at all is 422.
    """
    limit_rate(request, "uploads", caller)
    content = await request.body()
    uploaded = await services.menu_imports.upload(
        caller,
        bar,
        intent,
        content=content,
        sizes=parse_stated_sizes(sizes),
        leaves_out_faulty=faulty == "leave_out",
        encoding=encoding,
    )
    return uploaded.to(import_answer)


@router.on("GET /bars/{bar}/menu-imports/{import_id}", "An uploaded menu", "The import")
async def get_menu_import(
    bar: BarRef, import_id: ImportId, caller: SignedIn, intent: OwnRead, services: WithServices
) -> At[ImportAnswer]:
    """What the file holds, and whether it was committed."""
    found = await services.menu_imports.one(caller, bar, import_id, intent)
    return found.to(import_answer)


@router.on(
    "POST /bars/{bar}/menu-imports/{import_id}/commit",
    "Make it the menu",
    "The menu is what the file says",
    409,
)
async def commit_menu_import(
    bar: BarRef, import_id: ImportId, caller: SignedIn, intent: OwnRead, services: WithServices
) -> At[ImportAnswer]:
    """All or nothing. 409 `import_has_errors`. Committing twice is one commit."""
    committed = await services.menu_imports.commit(caller, bar, import_id, intent)
    return committed.to(import_answer)


@router.on(
    "GET /bars/{bar}/menu-export",
    "The menu as a file",
    "The file; uploading it gives the same menu",
    content={
        "application/json": {"schema": {"type": "object"}},
        "text/csv": {"schema": {"type": "string"}},
        _XLSX: {"schema": {"type": "string", "format": "binary"}},
    },
)
async def export_menu(
    bar: BarRef,
    caller: SignedIn,
    intent: OwnRead,
    services: WithServices,
    format: Annotated[FileFormat, Query()] = "json",
) -> Response:
    """Re-imports to the same menu."""
    exported = await services.menu_imports.export(caller, bar, intent, file_format=format)
    name = f"{exported.value.bar.slug}-menu.{format}"
    return FileAnswer(exported.value.content, _MEDIA_TYPES[format], index=exported.index, name=name)
