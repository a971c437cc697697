"""Renames menu sections or ingredients atomically with everything that refers to them by name: tax
classes, deposits, price rules and translations."""

from collections.abc import Sequence
from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.audit import audited
from bitebyte.domain.billing.settings import TabSettings
from bitebyte.domain.inventory import barcode_commands
from bitebyte.domain.inventory import ingredient_commands as ingredients
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.preconditions import PRECONDITIONS_LEVEL, with_preconditions
from bitebyte.domain.kernel.results import Applied, Refused
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View, find, find_or
from bitebyte.domain.menu import (
    arrangement,
    bulk_commands,
    import_commands,
    product_commands,
    product_with_ingredients,
)
from bitebyte.domain.menu.prices import PriceRule, PriceRules
from bitebyte.domain.menu.section_renames import Rename, renamed
from bitebyte.domain.menu.translations import TRANSLATED_TEXTS_MAX, MenuTranslations, TranslatedText

Edit = (
    arrangement.LayOutMenu
    | product_commands.UpdateProduct
    | product_with_ingredients.SaveProduct
    | import_commands.CommitMenuImport
    | import_commands.CommitRecipes
    | ingredients.UpdateIngredient
    | barcode_commands.SaveIngredient
    | bulk_commands.UpdateProducts
)

_EDITS: Final = {
    handling.command: with_preconditions(handling)
    for module in (
        arrangement,
        bulk_commands,
        product_commands,
        product_with_ingredients,
        import_commands,
        ingredients,
        barcode_commands,
    )
    for handling in module.HANDLERS
}


class EditWithRenames(Command[Any], frozen=True, gc=False, tag="edit_with_renames", kw_only=True):
    """Applies `edit` and its renames, and returns the result or refusal of `edit`. The proposer
    computes the section renames, because the state machine cannot list a bar's products."""

    bar_id: str
    edit: Edit
    sections: tuple[Rename, ...] = ()
    ingredients: tuple[Rename, ...] = ()
    """Ignored from `PRECONDITIONS_LEVEL`, where the handler compares the names itself."""


def edit_with_renames(view: View, command: EditWithRenames) -> Applied[Any]:
    """Applies the edit, then the renames. A retried edit changes nothing, so it renames nothing."""
    edit, handling = _edit_of(command), _EDITS[type(command.edit)]
    applied = audited(view, edit, handling, handling.apply(view, edit))
    if isinstance(applied.result, Refused) or not applied.changes:
        return applied
    changes = Changeset(view, command.id)
    changes.take_over(applied)
    _follow_in_terms(changes, command.bar_id, command.sections)
    _follow_in_price_rules(changes, command.bar_id, command.sections)
    renames = command.sections + _ingredient_renames(view, command, applied.result.answer)
    _follow_in_translations(changes, command.bar_id, renames)
    return changes.close(applied.result.answer)


def _ingredient_renames(view: View, command: EditWithRenames, after: object) -> tuple[Rename, ...]:
    if not isinstance(after, Ingredient) or not has_level(view, PRECONDITIONS_LEVEL):
        return command.ingredients
    before = None if after.id == command.id else find(view, Ingredient, after.id)
    return () if before is None or before.name == after.name else (Rename(before.name, after.name),)


def _edit_of(command: EditWithRenames) -> Edit:
    return replace(command.edit, id=command.id, at_ms=command.at_ms, actor_id=command.actor_id)


def _follow_in_terms(changes: Changeset, bar_id: str, renames: Sequence[Rename]) -> None:
    settings = find_or(changes, TabSettings(bar_id))
    terms = settings.terms
    # The first tax class that lists a section wins, so remove stale uses of the new name.
    taxed = {name for one in terms.tax_classes for name in one.sections}
    stale = {one.new for one in renames if one.old in taxed} - {one.old for one in renames}
    classes = tuple(
        replace(one, sections=renamed((n for n in one.sections if n not in stale), renames))
        for one in terms.tax_classes
    )
    deposits = tuple(
        replace(one, sections=renamed(one.sections, renames)) for one in terms.deposits
    )
    terms = replace(terms, tax_classes=classes, deposits=deposits)
    if terms != settings.terms:
        changes.put(replace(settings, terms=terms, version=settings.version + 1))
        changes.emit("tab_settings.changed", bar_id, {}, is_public=True)


def _follow_in_price_rules(changes: Changeset, bar_id: str, renames: Sequence[Rename]) -> None:
    spellings = {fold(one.old): one.old for one in renames}  # Price rules ignore case.

    def followed(rule: PriceRule) -> PriceRule:
        names = (spellings.get(fold(name), name) for name in rule.sections)
        return replace(rule, sections=renamed(names, renames))

    before = find_or(changes, PriceRules(bar_id))
    if (rules := tuple(map(followed, before.rules))) != before.rules:
        changes.put(PriceRules(bar_id, rules, before.version + 1))


def _follow_in_translations(changes: Changeset, bar_id: str, renames: Sequence[Rename]) -> None:
    """Copies translations to the new names. The old entry is kept if the limit allows, because a
    section and an ingredient may share it."""
    before = {fold(one.text): one for one in find_or(changes, MenuTranslations(bar_id)).items}
    after, given_up = dict(before), {fold(one.old) for one in renames}
    for one in renames:
        old, new = fold(one.old), fold(one.new)
        if old in before and (new not in before or new in given_up):
            after[new] = TranslatedText(one.new, before[old].translations)
            if len(after) > TRANSLATED_TEXTS_MAX:
                del after[old if old in after else new]
    if after != before:
        changes.put(MenuTranslations(bar_id, tuple(after.values())))


def _reads(view: View, command: EditWithRenames) -> ReadSet:
    own = [kind.at(command.bar_id) for kind in (TabSettings, PriceRules, MenuTranslations)]
    for hop in _EDITS[type(command.edit)].reads(view, _edit_of(command)):
        yield hop + own


HANDLERS: Final = (
    handles(
        EditWithRenames,
        edit_with_renames,
        reads=_reads,
        area="menu",
        audit="it writes the line of its edit",
        level=8,
    ),
)
