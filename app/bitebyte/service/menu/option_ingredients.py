"""Creates the ingredients that a drink's options name and the bar lacks, such as a mixer."""

from collections.abc import Sequence

from msgspec.structs import replace

from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.choice_commands import SetChoices
from bitebyte.domain.menu.choices import Groups, with_ingredients
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import UpdateProduct
from bitebyte.domain.menu.product_with_ingredients import SaveProduct
from bitebyte.measures.draft_line import DraftLine
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.menu.recipes import Recipes, recognise_new


async def with_new_ingredients(
    backend: Backend,
    recipes: Recipes,
    product: Product,
    stock: Sequence[Ingredient],
    command: SetChoices,
) -> SetChoices | SaveProduct:
    """Returns the command that also creates the unknown ingredients, as a recipe line would. A name
    that certainly means one of the bar's ingredients uses that one."""
    entries = _unknown_entries(command.groups, product, stock)
    if not entries:
        return command
    bar_id = product.bar_id
    read = await recipes.read(bar_id, tuple(entries.values()))
    names = {key: one.name for key, one in zip(entries, read.lines, strict=True)}
    command = replace(
        command, groups=with_ingredients(command.groups, lambda name: names.get(fold(name), name))
    )
    if not read.new_ingredients:
        return command
    return SaveProduct(
        bar_id=bar_id,
        product=UpdateProduct(product_id=product.id),
        ingredients=read.new_ingredients,
        recognised=await recognise_new(backend, bar_id, read.new_ingredients),
        choices=command,
    )


def _unknown_entries(
    groups: Groups, product: Product, stock: Sequence[Ingredient]
) -> dict[str, DraftLine]:
    """Returns a recipe line for each unknown name that an option pours, by folded name."""
    known = {fold(ingredient.name): ingredient for ingredient in stock}
    entries = dict[str, DraftLine]()
    for change in (x for group in groups for option in group.options for x in option.changes):
        name = change.ingredient if change.kind == "add" else change.replacement
        replaced = known.get(fold(change.ingredient))
        measured = change if change.quantity_base else None
        if replaced is not None and measured is None:
            measured = next((x for x in product.recipe if x.ingredient_id == replaced.id), None)
        if name and fold(name) not in known and measured is not None:
            entry = DraftLine(name, measured.amount, measured.unit, kind="")
            entries.setdefault(fold(name), entry)
    return entries
