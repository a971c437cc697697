"""Tests the library of classic cocktails: its data, brand matching and shelf matching."""

import pytest

from bitebyte.classics.brands import abv_by_name, find_kinds, identify, kind_of
from bitebyte.classics.garnishes import GarnishMatcher
from bitebyte.classics.library import library
from bitebyte.classics.shelf import Bottle, Match, Pour, typical_label
from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.domain.kernel.languages import LANGUAGES
from bitebyte.domain.menu.product import RecipeLine
from bitebyte.files.menus.classic_drinks import menu_of, poured_draft
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.read_models.garnishes import served_with
from bitebyte.read_models.tastes import TASTES

KINDS, CLASSICS = library().kinds, library().classics


FULL_SHELF = [
    Match(classic, tuple(Pour(x, (Bottle(x.kind, x.kind.name),)) for x in classic.recipe), ())
    for classic in CLASSICS.values()
]


def test_every_classic_has_a_unique_name_and_description_in_every_language() -> None:
    known = library()
    assert len(CLASSICS) >= 150
    for language in LANGUAGES:
        assert len({known.name_in(language, name) for name in CLASSICS}) == len(CLASSICS)
        assert len({known.description_in(language, one) for one in CLASSICS.values()}) == len(
            CLASSICS
        )
    for classic in CLASSICS.values():
        assert tuple(known.descriptions[classic.name]) == LANGUAGES[1:], classic.name
        assert tuple(known.methods[classic.method]) == LANGUAGES, classic.name


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_classic_can_be_imported_in_every_language(language: str) -> None:
    declared = dict.fromkeys(KINDS, False)
    drinks = (
        (poured_draft(found, language=language, volume_unit="ml", is_declared=declared), 0)
        for found in FULL_SHELF
    )
    parsed = menu_of(drinks, ReadOptions())
    assert (parsed.errors, len(parsed.products)) == ((), len(CLASSICS))


def test_every_classic_has_a_glass_and_tastes_and_its_garnish_matches_its_recipe() -> None:
    for classic in CLASSICS.values():
        assert {classic.glass, classic.garnish} - {""} <= library().names.keys(), classic.name
        assert classic.glass, classic.name
        assert 1 <= len(classic.tastes) <= 3, classic.name
        assert set(classic.tastes) <= TASTES.keys(), classic.name
        in_recipe = {line.kind.name for line in classic.recipe if line.kind.group == "garnishes"}
        assert classic.garnish in in_recipe or in_recipe <= {"Sea salt"}, classic.name


def garnish_declarations(text: str, recipe: tuple[RecipeLine, ...]) -> list[tuple[str, ...] | None]:
    garnishes = served_with(recipe, GarnishMatcher((), {}).read(text))
    return [garnish.plain_allergens for garnish in garnishes]


def test_garnishes_have_known_allergens_in_every_language_unless_they_come_from_a_jar() -> None:
    for garnish in {classic.garnish for classic in CLASSICS.values()} - {""}:
        allergens = KINDS[garnish].allergens if garnish in KINDS else ()
        for text in library().spellings(garnish):
            if garnish in ("Maraschino cherry", "Olive"):
                line = RecipeLine("jar", "1", "piece", 1_000, kind=garnish)
                assert garnish_declarations(text, ()) == [None], text
                assert garnish_declarations(text, (line,)) == [], text
            else:
                assert garnish_declarations(text, ()) == [allergens], text


def test_every_ingredient_kind_is_used_in_one_base_unit_and_recognised_by_all_its_names() -> None:
    lines = [line for classic in CLASSICS.values() for line in classic.recipe]
    assert all(line.quantity.base_unit == line.kind.base_unit for line in lines)
    for kind in KINDS.values():
        assert set(kind.allergens or ()) <= set(ALLERGENS)
        assert set(kind.gives) <= KINDS.keys()
        assert all(KINDS[other].base_unit == kind.base_unit for other in kind.served_by)
        for name in library().spellings(kind.name):
            for spelled in (name, f"{name} ({kind.unit})"):
                assert identify(spelled, kind.abv_permille) == (kind, True, kind.abv_permille), name
            assert kind_of(name) is kind or kind.name in ("Ginger beer", "Root beer"), name
        for name in (*kind.aliases, *kind.brands):
            found = identify(name)
            assert found is not None, name
            assert found.kind is kind, name


def test_only_drinks_in_the_without_alcohol_section_have_zero_abv() -> None:
    for found in FULL_SHELF:
        strength = typical_label(found).abv_permille
        assert strength is not None, found.classic.name
        assert (strength == 0) == (found.classic.section == "Without Alcohol"), found.classic.name


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("Tanqueray No. Ten", "Gin"),
        ("Old Harbour London Dry 0,7 l", "Gin"),
        ("GORDONS", "Gin"),
        ("Acme Gin 47%", "Gin"),
        ("Acme Sloe Gin", "Sloe gin"),
        ("Hayman's Old Tom", "Old Tom gin"),
        ("Havana Club 7 Años", "Aged rum"),
        ("Ron Zacapa 23", "Aged rum"),
        ("Bulleit Rye", "Rye whiskey"),
        ("Martini Rosso", "Red vermouth"),
        ("Kahlua", "Coffee liqueur"),
        ("Fever-Tree Indian Tonic Water", "Tonic water"),
        ("Frischer Limettensaft", "Lime juice"),
        ("添加利金酒", "Gin"),
        ("Jack Daniel's Old No. 7 70cl", "Tennessee whiskey"),
        ("Orange juice 100% 1.5 l", "Orange juice"),
        ("Gordon's 0.0", None),
        ("Alcohol-free gin", "Alcohol-free gin"),
        ("Alcohol-free rhubarb gin", None),
        ("Gordon's Pink", "Flavoured gin"),
        ("Bacardi Spiced", "Spiced rum"),
        ("Bacardi 10", "Aged rum"),
        ("Jack Daniel's Honey", "Honey whiskey"),
        ("Ginger syrup", "Ginger syrup"),
        ("Casino Azul Tequila", "Tequila"),
        ("Acme Citron Lemon juice", "Lemon juice"),
        ("Tarragon lemon juice", None),
        ("Black Heron Bourbon", "Bourbon"),
        ("Acme Liquor Co. Vodka", "Vodka"),
        ("Gordon's Vodka", "Vodka"),
        ("Ardbeg Uigeadail", "Islay Scotch"),
        ("Balvenie Caribbean Rum Cask", "Single malt Scotch"),
        ("Acme Bourbon finished in port barrels", "Bourbon"),
        ("Acme Grande Champagne VSOP", "Cognac"),
        ("Wild Turkey 101, 50.5%", "Bourbon"),
        ("Amaro (Nonino)", "Amaro Nonino"),
        ("Acme Amaro", "Amaro"),
        ("Amaro (Campari)", None),
        ("Milk (almond)", "Almond milk"),
        ("Bols Peach", "Peach liqueur"),
        ("Bols Blackberry", "Blackberry liqueur"),
        ("Luxardo cherries", None),
        ("Jack Daniel's Cherries 300 g", None),
        ("Bols Cassis", "Blackcurrant liqueur"),
        ("Bénédictine D.O.M.", "Bénédictine"),
        ("Monin Vanilla", "Vanilla syrup"),
        ("Acme quince liqueur", "Liqueur"),
        ("Acme mango cream liqueur", "Cream liqueur"),
        ("Smirnoff Whipped Cream", "Flavoured vodka"),
        ("Acme Pepper Straight Bourbon", None),
        ("Bourbon vanilla", None),
        ("Bacardi Mojito", "Ready-to-drink cocktail"),
        ("Jack Daniel's & Cola", "Ready-to-drink cocktail"),
        ("Monin Mojito", None),
        ("Virgin Mojito", None),
        ("Bitter lemon", "Bitter lemon"),
        ("Lemon bitters", "Lemon bitters"),
        ("gin or vodka", None),
        ("apple cider", None),
        ("Oat cream", None),
        ("Olive oil", None),
        ("Virgin olive", None),
        ("", None),
    ],
)
def test_brand_name_resolves_to_its_ingredient_kind_and_other_products_do_not(
    name: str, kind: str | None
) -> None:
    assert kind_of(name) is KINDS.get(kind or "")


@pytest.mark.parametrize(
    ("name", "abv_permille"),
    [
        ("Harbour seltzer", 50),
        ("Ginger beer", 5),
        ("Tanqueray", 0),
        ("Smirnoff", 45),
        ("Campari", 100),
        ("Heineken", 0),
        ("Acme Gin 5%", None),
        ("Gordon's 0.0%", None),
        ("Smirnoff Ice", None),
        ("Smirnoff Ice", 400),
        ("Bacardi Breezer", None),
        ("Bacardi Mojito", None),
        ("Jose Cuervo Margarita", None),
        ("Bulleit Old Fashioned", 375),
        ("Gordon's G&T", None),
        ("Aperol Spritz", None),
        ("Pils Radler", None),
        ("威士忌可乐", None),
    ],
)
def test_premix_or_bottle_with_an_untypical_abv_is_not_identified_as_the_named_kind(
    name: str, abv_permille: int | None
) -> None:
    found = identify(name, abv_permille)
    assert found is None or (found.kind.name == "Ready-to-drink cocktail" and found.abv_permille)
    assert abv_by_name(name) is None or abv_permille is not None


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("Harbour seltzer", "Soda water"),
        ("Seltzer", "Soda water"),
        ("Ginger beer", "Ginger beer"),
        ("Hooper's cola", "Cola"),
        ("Cola 5%", "Cola"),
        ("Smirnoff Spin", "Vodka"),
        ("Wild Turkey 101", "Bourbon"),
        ("Bamboo gin", "Gin"),
        ("Gin, export strength", "Gin"),
        ("Havana Club rum", "Rum"),
        ("Acme Barrel Proof Bourbon", "Bourbon"),
        ("Wray & Nephew white rum", "White overproof rum"),
        ("Torani Amaretto", "Amaretto"),
    ],
)
def test_name_with_an_ambiguous_abv_is_uncertain_until_the_abv_is_declared(
    name: str, kind: str
) -> None:
    typical = KINDS[kind].abv_permille
    assert kind_of(name) is None
    assert identify(name) == (KINDS[kind], False, typical)
    assert identify(name, typical) == (KINDS[kind], True, typical)


def test_declared_abv_overrides_abv_in_the_name_which_overrides_the_typical_abv() -> None:
    assert identify("Acme Gin 57,15 % vol") == (KINDS["Gin"], True, 572)
    assert identify("Acme Gin 5%", 400) == (KINDS["Gin"], True, 400)


def test_search_finds_a_kind_by_partial_brand_or_full_label() -> None:
    assert [kind.name for kind in find_kinds("tanq")] == ["Gin", "Flavoured gin"]
    assert [kind.name for kind in find_kinds("Acme London Dry")] == ["Gin"]
    assert find_kinds(" ") == []
