"""The whole catalogue in a menu file: every product with its status, and what a file leaves out.

The status is called `menu_status`, because a till's `status` marks the items to skip.
"""

from collections.abc import Iterable, Sequence
from typing import Final, Literal

from bitebyte.domain.inventory.batch_contents import BatchContents
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.menu.choices import BarChoices
from bitebyte.domain.menu.menu_import import ImportStatus
from bitebyte.domain.menu.product import Product, ProductStatus
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.read_models.menu_sections import menu_sections

STATUS: Final = "menu_status"

ExportScope = Literal["menu", "catalogue"]
"""The drinks that guests see, or all of them."""

Omission = Literal[
    "unlisted_products",
    "ingredient_contents",
    "ingredient_settings",
    "translations",
    "images",
    "batch_recipes",
    "sources",
    "method_answers",
    "notes",
]

IN_NO_MENU_FILE: Final[frozenset[Omission]] = frozenset({"images", "batch_recipes"})
"""An owner's JSON catalogue has all other omissions. The archive has the images too."""

_STATUSES: Final[dict[str, ImportStatus]] = {
    "": "",
    "active": "",
    "unpriced": "",
    "hidden": "hidden",
    "archived": "archived",
}


def read_status(text: str) -> ImportStatus:
    """Parses a `menu_status`. An `unpriced` drink goes on sale if the file gives it a price. Raises
    DetailsError."""
    status = _STATUSES.get(text.strip().casefold())
    if status is None:
        raise DetailsError(STATUS, "must be `active`, `hidden`, `archived` or `unpriced`")
    return status


def write_status(product: Product) -> str:
    return product.status.removeprefix("unpriced_")


def exported_sections(
    products: Iterable[Product], scope: ExportScope
) -> list[tuple[str, list[Product]]]:
    """Groups the products by section, in the order in which guests see the sections."""
    ordered = sorted(products, key=lambda product: product.position)
    if scope == "menu":
        return menu_sections(ordered)
    sections = {name: list[Product]() for name, _ in menu_sections(ordered)}
    for product in ordered:
        sections.setdefault(product.section, []).append(product)
    return list(sections.items())


def omissions(
    products: Sequence[Product],
    ingredients: Sequence[Ingredient],
    choices: BarChoices,
    *,
    scope: ExportScope,
    is_table: bool,
    has_photos: bool = False,
    lacks_notes: bool = False,
) -> list[Omission]:
    """Returns what the bar has and the export lacks. `products` must include every status."""
    is_menu = scope == "menu"
    lacks: dict[Omission, bool] = {
        "unlisted_products": is_menu and any(p.status != ProductStatus.ACTIVE for p in products),
        "ingredient_contents": is_table and is_menu and bool(choices.contents),
        "ingredient_settings": is_table and bool(ingredients),
        "translations": is_table and any(product.details.translations for product in products),
        "images": not has_photos and any(product.image for product in products),
        "batch_recipes": any(isinstance(said, BatchContents) for said in choices.contents.values()),
        "sources": is_table and any(p.details.source or p.details.photo_credit for p in products),
        "method_answers": is_table and any(product.details.not_in_drink for product in products),
        "notes": lacks_notes,
    }
    return [name for name, is_lacking in lacks.items() if is_lacking]
