"""Saves an ingredient together with its barcodes."""

from typing import Final

import msgspec

from bitebyte.domain.inventory.barcodes import (
    BARCODES_MAX,
    IngredientBarcodes,
    barcode_scope,
    is_kept_barcode,
)
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.ingredient_commands import (
    CreateIngredient,
    UpdateIngredient,
    create_ingredient,
    reads_create_ingredient,
    reads_update_ingredient,
    update_ingredient,
)
from bitebyte.domain.inventory.stock import emit_stock_changed
from bitebyte.domain.kernel.changeset import Changeset, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.names import NameClaim, holder_ids, name_holder_id
from bitebyte.domain.kernel.results import Applied, FieldError, Refused
from bitebyte.domain.kernel.view import View, find, find_or, require


class SaveIngredient(
    Command[Ingredient], frozen=True, gc=False, tag="save_ingredient", kw_only=True
):
    """Creates or updates an ingredient and replaces its barcodes, atomically.

    The nested command takes its id, time and actor from this one. Refusals: those of the nested
    command, and barcode_taken, which names the ingredient that has the barcode.
    """

    ingredient: CreateIngredient | UpdateIngredient
    barcodes: tuple[str, ...]


def save_ingredient(view: View, command: SaveIngredient) -> Applied[Ingredient]:
    ingredient = _in_its_name(command)
    applied = (
        create_ingredient(view, ingredient)
        if isinstance(ingredient, CreateIngredient)
        else update_ingredient(view, ingredient)
    )
    if isinstance(applied.result, Refused):
        return applied
    changes = Changeset(view, command.id)
    changes.take_over(applied)
    kept = applied.result.answer
    before = find_or(changes, IngredientBarcodes(kept.id))
    if command.barcodes == before.barcodes:
        return changes.close(kept)
    refusal = _claim(changes, kept, before.barcodes, command.barcodes)
    if refusal is not None:
        return refusal
    changes.put(IngredientBarcodes(kept.id, command.barcodes))
    if kept not in applied.changes:
        # Only the barcodes changed. Bump the version so that earlier reads become stale.
        kept = msgspec.structs.replace(kept, version=kept.version + 1)
        changes.put(kept)
        emit_stock_changed(changes, kept.bar_id, [kept])
    return changes.close(kept)


def _claim(
    changes: Changeset, kept: Ingredient, before: tuple[str, ...], after: tuple[str, ...]
) -> Applied[Ingredient] | None:
    """Claims the new barcodes and frees the old. Returns a refusal if any is invalid or taken."""
    if (
        len(after) > BARCODES_MAX
        or len(set(after)) != len(after)
        or not all(map(is_kept_barcode, after))
    ):
        return refuse(
            "invalid_ingredient",
            "The barcodes are not valid.",
            errors=(FieldError("/barcodes", f"must be at most {BARCODES_MAX}, each once"),),
        )
    scope = barcode_scope(kept.bar_id)
    for number, code in enumerate(after):
        holder_id = name_holder_id(changes, scope, code)
        if holder_id not in {"", kept.id}:
            other = require(changes, Ingredient, holder_id).name
            return refuse(
                "barcode_taken",
                f"The barcode {code} is that of {other}.",
                errors=(FieldError(f"/barcodes/{number}", f"is that of {other}"),),
            )
    for code in before:
        if code not in after:
            changes.put(NameClaim(scope, code, ""))
    for code in after:
        if code not in before:
            changes.put(NameClaim(scope, code, kept.id))
    return None


def _in_its_name(command: SaveIngredient) -> CreateIngredient | UpdateIngredient:
    return msgspec.structs.replace(
        command.ingredient, id=command.id, at_ms=command.at_ms, actor_id=command.actor_id
    )


def _reads_save_ingredient(view: View, command: SaveIngredient) -> ReadSet:
    ingredient = _in_its_name(command)
    if isinstance(ingredient, CreateIngredient):
        yield from reads_create_ingredient(view, ingredient)
        ingredient_id, bar_id = command.id, ingredient.bar_id
    else:
        yield from reads_update_ingredient(view, ingredient)
        ingredient_id = ingredient.ingredient_id
        kept = find(view, Ingredient, ingredient_id)
        if kept is None:
            return
        bar_id = kept.bar_id
    claims = [(barcode_scope(bar_id), code) for code in command.barcodes]
    yield [IngredientBarcodes.at(ingredient_id), *(NameClaim.at(*claim) for claim in claims)]
    yield [Ingredient.at(holder_id) for holder_id in holder_ids(view, claims)]


HANDLERS: Final = (
    handles(
        SaveIngredient,
        save_ingredient,
        reads=_reads_save_ingredient,
        area="stock",
        audit=Ingredient,
        level=4,
    ),
)
