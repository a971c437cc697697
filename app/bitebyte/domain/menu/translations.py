"""Translations of section and ingredient names. Products store their own translations.

Translations are keyed by the original text, because sections have no ids and a text that appears
twice on a menu has the same meaning.
"""

from collections.abc import Iterable, Mapping
from typing import Any, ClassVar, Final

import msgspec

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember, refuse_unless_owner
from bitebyte.domain.bars.menu_version import publish_menu
from bitebyte.domain.kernel.changeset import Changeset, accept, refuse
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.handlers import ReadSet, handles
from bitebyte.domain.kernel.languages import is_language_tag
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.preconditions import Unchanged
from bitebyte.domain.kernel.results import Applied, FieldError
from bitebyte.domain.kernel.view import View, find_or, require
from bitebyte.domain.menu.product_details import TRANSLATIONS_MAX

TRANSLATED_TEXTS_MAX: Final = 1_000
"""The limit per bar, all in one row. Large bars have about 300 ingredients and 30 sections."""


class NameTranslation(msgspec.Struct, frozen=True, array_like=True, gc=False):
    locale: str
    name: str


class TranslatedText(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """A text on the menu and its translations, one per language."""

    text: str
    translations: tuple[NameTranslation, ...]


TextTranslations = Mapping[str, tuple[NameTranslation, ...]]
"""Maps menu texts to their translations. Untranslated texts are omitted."""


class MenuTranslations(Entity, frozen=True, array_like=True, gc=False):
    """All of a bar's translations. Without this row, the bar has none."""

    KIND: ClassVar[str] = "menu_translations"
    bar_id: str
    items: tuple[TranslatedText, ...] = ()

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.bar_id,))


class TranslateMenu(
    Command[MenuTranslations], frozen=True, gc=False, tag="translate_menu", kw_only=True
):
    """Replaces all of the bar's translations. Texts that are not on the menu are kept, in case they
    return. Refusals: bar_not_found, owner_required, invalid_translations."""

    bar_id: str
    items: tuple[TranslatedText, ...]
    unchanged: Unchanged = ()


def translate_menu(view: View, command: TranslateMenu) -> Applied[MenuTranslations]:
    """Replaces the translations and republishes the menu, so that open pages refresh."""
    refusal = refuse_unless_owner(view, command.bar_id, command.actor_id) or _refuse_items(
        command.items
    )
    if refusal is not None:
        return refusal
    before = find_or(view, MenuTranslations(command.bar_id))
    after = MenuTranslations(command.bar_id, command.items)
    if after == before:
        return accept(before)
    changes = Changeset(view, command.id)
    changes.put(after)
    publish_menu(changes, require(view, Bar, command.bar_id), positions=0)
    return changes.close(after)


def translations_of(texts: Iterable[str], items: Iterable[TranslatedText]) -> TextTranslations:
    """Returns the translations of `texts`, in order. Matching ignores case and spacing."""
    by_text = {fold(item.text): item.translations for item in items if item.translations}
    if not by_text:
        return {}
    return {
        text: by_text[folded] for text in dict.fromkeys(texts) if (folded := fold(text)) in by_text
    }


def _refuse_items(items: tuple[TranslatedText, ...]) -> Applied[Any] | None:
    if len(items) > TRANSLATED_TEXTS_MAX:
        return _invalid("/items", f"must be at most {TRANSLATED_TEXTS_MAX}")
    numbers = dict[str, int]()
    for number, item in enumerate(items):
        pointer = f"/items/{number}"
        first = numbers.setdefault(fold(item.text), number)
        if first != number:
            return _invalid(f"{pointer}/text", f"must be there once, and is in item {first} too")
        locales = {translation.locale for translation in item.translations}
        if len(item.translations) > TRANSLATIONS_MAX or len(locales) != len(item.translations):
            allowed = f"must be at most {TRANSLATIONS_MAX}, one for a language"
            return _invalid(f"{pointer}/translations", allowed)
        if not all(map(is_language_tag, locales)):
            return _invalid(f"{pointer}/translations", "must say languages, such as `de`")
    return None


def _invalid(pointer: str, allowed: str) -> Applied[Any]:
    return refuse(
        "invalid_translations",
        "These translations cannot be used.",
        errors=(FieldError(pointer, allowed),),
    )


def _reads_translate_menu(view: View, command: TranslateMenu) -> ReadSet:
    del view
    yield [
        Bar.at(command.bar_id),
        BarMember.at(command.bar_id, command.actor_id),
        MenuTranslations.at(command.bar_id),
    ]


HANDLERS: Final = (
    handles(
        TranslateMenu,
        translate_menu,
        reads=_reads_translate_menu,
        area="menu",
        audit=MenuTranslations,
        level=4,
    ),
)
