"""Lists the menu that an import would leave, with the code that lists it for guests."""

import msgspec

from bitebyte.classics.garnishes import GarnishMatcher, published
from bitebyte.classics.mentions import MentionMatcher
from bitebyte.domain.book.party_plan import PartyPlan
from bitebyte.domain.menu.translations import TranslatedText
from bitebyte.files.menus.import_preview import MenuPreview
from bitebyte.read_models.menu_sections import menu_sections
from bitebyte.service.menu.listing import MenuSection, build_sections
from bitebyte.service.menu.ready_menu import prepare_menu


class PreviewedMenu(msgspec.Struct, frozen=True):
    currency: str
    sections: tuple[MenuSection, ...]
    hidden: tuple[str, ...]
    """The names of the file's drinks that guests would not see."""


def previewed_menu(
    preview: MenuPreview,
    currency: str,
    plan: PartyPlan,
    translations: tuple[TranslatedText, ...],
    language: str,
) -> PreviewedMenu:
    """Serving hours and price rules are not applied, because they depend on the time of day."""
    active = (product for _, products in menu_sections(preview.catalogue) for product in products)
    shown = tuple(filter(plan.is_on_menu, active))
    names = {ingredient.id: ingredient.name for ingredient in preview.ingredients}
    contents = preview.choices.contents
    labelled = published(preview.ingredients, contents)
    garnishes = GarnishMatcher(labelled, contents)
    mentions = MentionMatcher(labelled, contents, preview.choices.groups)
    ready = prepare_menu(
        shown,
        names,
        translations,
        preview.choices,
        language,
        garnishes.read,
        mentions={product.id: mentions.read(product) for product in shown},
    )
    sections = build_sections(ready, {row.id: row for row in preview.ingredients}, names)
    shown_names = {product.name for product in shown}
    in_file = (change.product for change in preview.products if change.kind != "not_in_file")
    hidden = tuple(name for name in in_file if name not in shown_names)
    return PreviewedMenu(currency, sections, hidden)
