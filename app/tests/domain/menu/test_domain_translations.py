"""Tests translations of section and ingredient names, which are keyed by the original text."""

import pytest
from bar_scene import BarScene

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.kernel.view import require
from bitebyte.domain.menu.product_details import TRANSLATIONS_MAX
from bitebyte.domain.menu.translations import (
    TRANSLATED_TEXTS_MAX,
    MenuTranslations,
    NameTranslation,
    TranslatedText,
    TranslateMenu,
    translations_of,
)

GIN = TranslatedText("Gin", (NameTranslation("zh-CN", "金酒"), NameTranslation("es", "ginebra")))
LONG = TranslatedText("Long drinks", (NameTranslation("de", "Longdrinks"),))

TOO_MANY = tuple(NameTranslation(f"a{letter}", "Rum") for letter in "abcdefgh"[:TRANSLATIONS_MAX])
TOO_MANY += (NameTranslation("zh", "Rum"),)


def translate_command(scene: BarScene, *items: TranslatedText, actor_id: str = "") -> TranslateMenu:
    return scene.command(TranslateMenu, items=items, actor_id=actor_id)


def test_owners_replace_all_translations_and_publish_the_menu(scene: BarScene) -> None:
    stranger = translate_command(scene, GIN, actor_id=scene.guest_id)
    assert scene.refused(stranger).code == "bar_not_found"
    before = require(scene.state, Bar, scene.bar_id).menu_version
    scene.accepted(translate_command(scene, GIN, LONG))
    applied = scene.do(translate_command(scene, LONG))
    assert [event.kind for event in applied.events if event.is_public] == ["menu.published"]
    assert require(scene.state, Bar, scene.bar_id).menu_version == before + 2
    kept = require(scene.state, MenuTranslations, scene.bar_id)
    assert kept.items == (LONG,)
    assert scene.do(translate_command(scene, LONG)).changes == (), "nothing has changed"


@pytest.mark.parametrize(
    ("items", "pointer"),
    [
        ((GIN, LONG, TranslatedText(" GIN", ())), "/items/2/text"),
        ((GIN, TranslatedText("Rum", GIN.translations[:1] * 2)), "/items/1/translations"),
        ((TranslatedText("Rum", (NameTranslation("German", "Rum"),)),), "/items/0/translations"),
        ((TranslatedText("Rum", TOO_MANY),), "/items/0/translations"),
        (
            tuple(TranslatedText(str(n), ()) for n in range(TRANSLATED_TEXTS_MAX + 1)),
            "/items",
        ),
    ],
    ids=["a text twice", "a language twice", "no language", "too many languages", "too many texts"],
)  # fmt: skip
def test_duplicate_invalid_or_excess_translations_are_refused_with_a_pointer(
    scene: BarScene, items: tuple[TranslatedText, ...], pointer: str
) -> None:
    refused = scene.refused(translate_command(scene, *items))
    assert (refused.code, refused.errors[0].pointer) == ("invalid_translations", pointer)


def test_translations_are_looked_up_by_folded_text_in_menu_order() -> None:
    found = translations_of(["long  Drinks", "Rum", "Gin", "Gin"], [GIN, LONG])
    assert list(found.items()) == [("long  Drinks", LONG.translations), ("Gin", GIN.translations)]
    assert not translations_of(["Gin"], [TranslatedText("Gin", ())])
