"""Commands that reorder a menu's products and move them between sections."""

from typing import Final

import msgspec

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember, refuse_unless_owner
from bitebyte.domain.bars.menu_version import publish_menu
from bitebyte.domain.kernel.changeset import Changeset, accept, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.preconditions import Unchanged
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View, find, require
from bitebyte.domain.menu.product import Product


class ArrangeMenu(Command[Bar], frozen=True, gc=False, tag="arrange_menu", kw_only=True):
    """Reorders these products among the positions that they already occupy. A section sorts by its
    first product. Refusals: bar_not_found, owner_required, product_not_found."""

    bar_id: str
    product_ids: tuple[str, ...]
    unchanged: Unchanged = ()


class SectionPlan(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """A section name and the products to put in it, in order."""

    name: str
    product_ids: tuple[str, ...]


class LayOutMenu(Command[Bar], frozen=True, gc=False, tag="lay_out_menu", kw_only=True):
    """Reorders products like `ArrangeMenu`, and also moves each into the section that lists it."""

    bar_id: str
    sections: tuple[SectionPlan, ...]
    unchanged: Unchanged = ()


def arrange_menu(view: View, command: ArrangeMenu) -> Applied[Bar]:
    return _put_in_order(
        view, command, tuple((product_id, None) for product_id in command.product_ids)
    )


def lay_out_menu(view: View, command: LayOutMenu) -> Applied[Bar]:
    order = [
        (product_id, section.name)
        for section in command.sections
        for product_id in section.product_ids
    ]
    return _put_in_order(view, command, tuple(order))


def _put_in_order(
    view: View, command: ArrangeMenu | LayOutMenu, order: tuple[tuple[str, str | None], ...]
) -> Applied[Bar]:
    """Applies `order`, a list of (product id, section). A section of None is left unchanged."""
    refusal = refuse_unless_owner(view, command.bar_id, command.actor_id)
    if refusal is not None:
        return refusal
    products = [(find(view, Product, product_id), section) for product_id, section in order]
    known = [(one, to) for one, to in products if one is not None and one.bar_id == command.bar_id]
    if len(known) != len(order) or len({product_id for product_id, _ in order}) != len(order):
        return refuse(
            "product_not_found",
            "The list contains a duplicate or unknown product.",
            was="The order names a product twice, or one of nobody.",
        )
    bar = require(view, Bar, command.bar_id)
    places = sorted(product.position for product, _ in known)
    moved = [
        msgspec.structs.replace(
            product, position=place, section=section or product.section, version=product.version + 1
        )
        for (product, section), place in zip(known, places, strict=True)
        if product.position != place or section not in {None, product.section}
    ]
    if not moved:
        return accept(bar)
    changes = Changeset(view, command.id)
    for product in moved:
        changes.put(product)
    return changes.close(publish_menu(changes, bar, positions=0))


def _reads_arrange_menu(view: View, command: ArrangeMenu) -> ReadSet:
    del view
    yield [
        Bar.at(command.bar_id),
        BarMember.at(command.bar_id, command.actor_id),
        *map(Product.at, command.product_ids),
    ]


def _reads_lay_out_menu(view: View, command: LayOutMenu) -> ReadSet:
    del view
    yield [
        Bar.at(command.bar_id),
        BarMember.at(command.bar_id, command.actor_id),
        *(
            Product.at(product_id)
            for section in command.sections
            for product_id in section.product_ids
        ),
    ]


HANDLERS: Final = (
    handles(ArrangeMenu, arrange_menu, reads=_reads_arrange_menu, area="menu", audit=Bar),
    handles(LayOutMenu, lay_out_menu, reads=_reads_lay_out_menu, area="menu", audit=Bar, level=3),
)
