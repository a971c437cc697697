"""States the saved menu with names in place of ids, as `resolve` and the file readers need it."""

from collections.abc import Iterable, Mapping

from bitebyte.classics.mentions import MentionMatcher
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.preconditions import digest_of
from bitebyte.domain.menu.choices import BarChoices, with_ingredients
from bitebyte.domain.menu.menu_import import UNPRICED, ImportProduct, ImportRecipeLine
from bitebyte.domain.menu.product import Product, RecipeLine
from bitebyte.files.menus.recipe_lines import CurrentMenu


def current_menu(
    products: Iterable[Product],
    choices: BarChoices,
    ingredients: tuple[Ingredient, ...],
    *,
    is_party: bool,
) -> CurrentMenu:
    names = {ingredient.id: ingredient.name for ingredient in ingredients}
    drinks = {fold(product.name): product for product in products}
    groups = {key: choices.of(drink.id) for key, drink in drinks.items()}
    return CurrentMenu(
        {key: _named_product(drink, names) for key, drink in drinks.items()},
        {key: drink.details.method for key, drink in drinks.items()},
        {key: with_ingredients(own, lambda x: names.get(x, x)) for key, own in groups.items()},
        {key: digest_of(own) for key, own in groups.items()},
        is_party,
        MentionMatcher(ingredients, choices.contents, {}).unlisted_foods,
    )


def _named_product(product: Product, names: Mapping[str, str]) -> ImportProduct:
    price_minor = UNPRICED if product.needs_price else product.price_minor
    lines = named_lines(product.recipe, names)
    return ImportProduct(product.section, product.name, product.description, price_minor, lines)


def named_lines(
    recipe: Iterable[RecipeLine], names: Mapping[str, str]
) -> tuple[ImportRecipeLine, ...]:
    """`names` is keyed by ingredient id."""
    return tuple(
        ImportRecipeLine(
            names[line.ingredient_id],
            line.amount,
            line.unit,
            line.base_unit,
            line.quantity_base,
            line.is_optional,
            line.is_garnish,
            tuple(names[substitute_id] for substitute_id in line.substitute_ids),
            line.kind,
            line.wording,
        )
        for line in recipe
    )
