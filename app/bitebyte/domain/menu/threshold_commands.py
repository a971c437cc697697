"""The commands that bring automatic low-stock thresholds to a bar from before their level."""

from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember, bar_not_found, refuse_unless_owner
from bitebyte.domain.inventory.ingredient import AUTOMATIC_THRESHOLDS_LEVEL, Ingredient
from bitebyte.domain.inventory.stock import emit_stock_changed
from bitebyte.domain.inventory.thresholds import as_automatic, as_owner_set
from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import FOR_OPERATORS, ReadSet, handles
from bitebyte.domain.kernel.limits import QUANTITY_BASE_MAX
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View, find, find_or
from bitebyte.domain.menu.choices import ProductChoices
from bitebyte.domain.menu.menu_pours import MenuPours, with_drinks
from bitebyte.domain.menu.product import Product

THRESHOLD_CHOICES_MAX: Final = 2_000
"""The most ingredients in one offer, which is as many as the site lists."""


class ListMenuPours(Command[None], frozen=True, gc=False, tag="list_menu_pours", kw_only=True):
    """Completes the bar's `MenuPours`. The list may be outdated, because settling has listed every
    drink that has changed since the upgrade. Refusals: bar_not_found."""

    bar_id: str
    product_ids: tuple[str, ...]


class ThresholdChoice(msgspec.Struct, frozen=True, array_like=True, gc=False):
    ingredient_id: str
    is_automatic: bool
    unused_base: int | None = None
    """The automatic threshold for as long as no drink uses the ingredient."""


class ChooseThresholds(Command[None], frozen=True, gc=False, tag="choose_thresholds", kw_only=True):
    """Makes thresholds from before the upgrade automatic, or the owner's. One that has become
    either in the meantime stays. Refusals: bar_not_found, owner_required, ingredient_not_found,
    invalid_ingredient."""

    bar_id: str
    choices: tuple[ThresholdChoice, ...]


def list_menu_pours(view: View, command: ListMenuPours) -> Applied[None]:
    if find(view, Bar, command.bar_id) is None:
        return bar_not_found()
    changes = Changeset(view, command.id)
    pours = with_drinks(view, find_or(view, MenuPours(command.bar_id)), command.product_ids)
    changes.put(replace(pours, is_complete=True))
    return changes.close(None)


def choose_thresholds(view: View, command: ChooseThresholds) -> Applied[None]:
    if refusal := refuse_unless_owner(view, command.bar_id, command.actor_id):
        return refusal
    changes, chosen = Changeset(view, command.id), list[Ingredient]()
    for choice in command.choices:
        before = find(changes, Ingredient, choice.ingredient_id)
        if before is None or before.bar_id != command.bar_id:
            return refuse("ingredient_not_found", "This ingredient does not exist.")
        if not 0 <= (choice.unused_base or 0) <= QUANTITY_BASE_MAX:
            return refuse("invalid_ingredient", "The threshold is not valid.")
        if before.threshold_source:
            continue
        if choice.is_automatic:
            after = as_automatic(before, choice.unused_base)
        else:
            after = as_owner_set(before)
        changes.put(replace(after, version=before.version + 1))
        chosen.append(after)
    emit_stock_changed(changes, command.bar_id, chosen)
    return changes.close(None)


def _reads_list_menu_pours(view: View, command: ListMenuPours) -> ReadSet:
    del view
    drinks = (row.at(key) for key in command.product_ids for row in (Product, ProductChoices))
    yield [Bar.at(command.bar_id), MenuPours.at(command.bar_id), *drinks]


def _reads_choose_thresholds(view: View, command: ChooseThresholds) -> ReadSet:
    del view
    ingredients = (Ingredient.at(choice.ingredient_id) for choice in command.choices)
    yield [Bar.at(command.bar_id), BarMember.at(command.bar_id, command.actor_id), *ingredients]


HANDLERS: Final = (
    handles(
        ListMenuPours,
        list_menu_pours,
        reads=_reads_list_menu_pours,
        area="menu",
        audit=FOR_OPERATORS,
        level=AUTOMATIC_THRESHOLDS_LEVEL,
    ),
    handles(
        ChooseThresholds,
        choose_thresholds,
        reads=_reads_choose_thresholds,
        area="stock",
        audit="each ingredient shows whether its threshold is automatic",
        level=AUTOMATIC_THRESHOLDS_LEVEL,
    ),
)
