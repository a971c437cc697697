"""Tests measures typed in Chinese, Spanish and French, and the unit names that the site shows."""

import re
import time
from pathlib import Path

import pytest
from measure_corpus import spellings

from bitebyte.domain.inventory.ingredient_details import IngredientUnits, parse_conversion
from bitebyte.domain.kernel.units import parse_quantity
from bitebyte.files.menus.recipe_lines import read_amount
from bitebyte.files.stock.amounts import StockItem
from bitebyte.files.stock.stock_table import read_stock_file
from bitebyte.files.tables.column_mapping import MappingOverrides
from bitebyte.measures.ingredient_text import LENGTH_MAX, split_ingredient
from bitebyte.measures.parser import read_measure
from bitebyte.measures.term import MeasureRefused

READ = {
    "100000 ul": "加满; completar con; compléter avec",
    "30000 ul": """
    30毫升; 30 毫升; ３０ｍｌ; ３０毫升; 三十毫升; 一盎司; 1盎司; 3厘升; 约30毫升; 30毫升左右;
    30毫升（1盎司）; 20～30毫升; 20到30毫升; 20至30毫升; 2大勺; 一个青柠汁 | 青柠汁;
    1 onza; una onza; 2 cucharadas; dos cucharadas; unos 30 ml; 2 cucharas soperas;
    une once; 2 cuillères à soupe; 2 c. à s.; environ 3 cl; 2 à 3 cl; 2 ou 3 cl;
    le jus d’un citron vert | Jus de citron vert
    """,
    "45000 ul": """
    1.5盎司; １．５盎司; 一盎司半; 1盎司半; 一点五盎司; 一盎司半（45毫升）; 一个柠檬汁 | 柠檬汁;
    1 onza y media; una onza y media; 1 1/2 onzas; 1 y 1/2 onzas; une once et demie;
    1 once et demie; 4,5 cl; an ounce and a half; jus d'un citron | Jus de citron
    """,
    "15000 ul": """
    半盎司; 半个青柠汁 | 青柠汁; 半个青柠汁 | Lime juice; 青柠汁半个 | 青柠汁; １，５ｃｌ;
    media onza; media lima | Jugo de lima; zumo de media lima | Zumo de lima; una cucharada;
    jus d'un demi-citron vert | Jus de citron vert; une cuillère à soupe; 1 c. à soupe
    """,
    "10000 ul": """
    两吧勺; 2 吧勺; 三分之一盎司; 2茶匙; 十毫升; 2 cucharaditas; 2 cucharaditas de bar;
    2 cuillères de bar; 2 c. à café; 2 chorritos; un tercio de onza
    """,
    "250000 ul": "二百五十毫升; 250 毫升; 1罐（250毫升）; 1 lata (250 ml); une canette de 25 cl",
    "240000 ul": "1 taza; una taza; 1量杯",
    "1800 ul": "2抖; 两抖; 1或2抖; 2 traits; deux traits; 1 ou 2 traits; 2 golpes",
    "150 ul": "3滴; 三滴; 两三滴; 3 gotas; 2 o 3 gotas; 3 gouttes",
    "1000 mpc": """
    1个; 一个; 一片; 1片; 1枝; 1块; 一条皮卷; 一撮; 1 unidad; 1 cubito; una ramita; una rodaja;
    un brin; une écorce; 1 morceau de sucre | Sucre; 一片青柠 | 青柠
    """,
    "500 mpc": """
    半个; 半个青柠 | 青柠; 半个青柠汁 | 青柠; media lima | Lima; un demi-citron | Citron
    """,
    "1500 mpc": "一个半; 1个半青柠 | 青柠",
}
SIZES_ASKED = {
    "bottle": "1瓶; 半瓶; 1 botella; une bouteille",
    "can": "1罐; 一听; 1 lata; una lata; 1 canette",
    "glass": "1杯; 一杯; 1 copa; un vaso; un verre",
    "some": "少许; 一点; 几滴; un poco; un peu",
    "taste": "适量; al gusto",
    "spoon": "一勺; una cuchara; une cuillère",
}
REFUSED = {
    "could be 1 or 1000": "1,000毫升; １，０００毫升",
    "`一百五` is not part of an amount": "一百五毫升",
    "`十五六` is not part of an amount": "十五六滴",
    "more than one number": "2片 1/2",
    "it says both": "1 毫升 盎司",
    "has no unit": "2 | 金酒; 2 | Ron; 2 | Rhum",
    "how much juice one gives is not known": "zumo de 1 limón | Zumo de limón",
}


def entries(groups: dict[str, str]) -> list[tuple[str, str, str]]:
    return [
        (typed, ingredient, expected)
        for expected, group in groups.items()
        for typed, ingredient in spellings(group)
    ]


@pytest.mark.parametrize(("typed", "ingredient", "expected"), entries(READ))
def test_non_english_measures_are_read(typed: str, ingredient: str, expected: str) -> None:
    quantity = read_measure(typed, ingredient=ingredient).quantity
    assert f"{quantity.base} {quantity.base_unit}" == expected


@pytest.mark.parametrize(("typed", "ingredient", "unsized"), entries(SIZES_ASKED))
def test_non_english_measure_without_a_fixed_size_asks_for_one(
    typed: str, ingredient: str, unsized: str
) -> None:
    with pytest.raises(MeasureRefused) as raised:
        read_measure(typed, ingredient=ingredient)
    assert raised.value.unsized == unsized


@pytest.mark.parametrize(("typed", "ingredient", "reason"), entries(REFUSED))
def test_ambiguous_non_english_measure_is_refused(typed: str, ingredient: str, reason: str) -> None:
    with pytest.raises(MeasureRefused, match=reason):
        read_measure(typed, ingredient=ingredient)


# Unit names on the site

LOCALES = Path(__file__).parents[3] / "web" / "src" / "locales"
LANGUAGES = ("de", "en", "es", "fr", "zh-CN")
MAY_BE_ASKED = {"bottle", "can", "pack", "cup", "scoop"}
"""Bottles, cans and packs have no fixed size. `Tasse`, `杯` and `勺`, the translations of `cup` and
`scoop`, are vaguer than the English words."""
OWN_UNITS = {
    "lime": "Lime juice",
    "lemon": "Lemon juice",
    "orange": "Orange juice",
    "egg": "Egg white",
    "whole": "Cucumber",
}
"""Maps each unit that needs an ingredient's own conversion to an example ingredient."""
PACK_UNITS = {"keg": "Lager", "cask": "Bitter", "bag": "Cola"}
"""The same for the units in which stock is bought and counted, but which no recipe pours."""

_MESSAGE = re.compile(r'msgid "(.+)"\nmsgstr "(.+)"')
_FORM = re.compile(r"(?:one|other) \{([^}]+)\}")


def shown_units(language: str) -> dict[str, list[str]]:
    """Returns the plural forms that `lib/quantity.ts` shows for each unit code."""
    found: dict[str, list[str]] = {}
    source = (LOCALES.parent / "lib" / "quantity.ts").read_text(encoding="utf-8")
    shown = re.findall(r'one: "(\w+)", other: "(\w+)"', source)
    for block in (LOCALES / language / "order.po").read_text(encoding="utf-8").split("\n\n"):
        message = _MESSAGE.search(block)
        if message is not None and tuple(_FORM.findall(message[1])) in shown:
            code = _FORM.findall(message[1])[0]
            found[code] = _FORM.findall(message[2])
    return found


def read_in_own_unit(code: str, form: str) -> list[int]:
    """Reads two units of 35 ml or slices in a recipe and a stock file, from one cell and two."""
    stock_unit, base_unit = ("slice", "mpc") if code == "whole" else ("ml", "ul")
    name = (OWN_UNITS | PACK_UNITS)[code]
    conversions = (parse_conversion("1", code, "35", stock_unit, base_unit=base_unit),)
    kept, shelf = (
        IngredientUnits(base_unit, conversions),
        [StockItem("id", name, stock_unit, base_unit, conversions)],
    )
    cells = ((f"2 {form}", ""), ("2", form)) if code in OWN_UNITS else ()
    found = [read_amount(amount, unit, name, {}, kept).quantity.base for amount, unit in cells]
    for table in (f"Item,Count\n{name},2 {form}", f"Item,Count,Unit\n{name},2,{form}"):
        file = read_stock_file(
            table.encode(), "stocktake", shelf, MappingOverrides(), currency="EUR"
        )
        found += [line.quantity.base for line in file.lines]
    return found


def is_size_asked(typed: str) -> bool:
    try:
        read_measure(typed)
    except MeasureRefused as refused:
        return bool(refused.unsized)
    return False


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_translated_unit_name_on_the_site_can_be_parsed(language: str) -> None:
    units = shown_units(language)
    assert len(units) >= 16
    for code, forms in units.items():
        for form in forms:
            if code in OWN_UNITS:
                assert read_in_own_unit(code, form) == [70_000] * 4, form
            elif code in PACK_UNITS:
                assert read_in_own_unit(code, form) == [70_000] * 2, form
            elif is_size_asked(f"2 {form}"):
                assert code in MAY_BE_ASKED, form
            else:
                quantity = read_measure(f"2 {form}").quantity
                assert quantity.base == parse_quantity("2", code).base, form


# Lines with an amount and an ingredient


@pytest.mark.parametrize(
    ("line", "amount", "ingredient"),
    [
        ("60毫升金酒", "60毫升", "金酒"),
        ("金酒 60毫升", "60毫升", "金酒"),
        ("金酒：2盎司", "2盎司", "金酒"),
        ("三花酒 30ml", "30ml", "三花酒"),
        ("一盎司半金酒", "一盎司半", "金酒"),
        ("半个青柠汁", "半个青柠汁", "青柠汁"),
        ("青柠汁半个", "青柠汁半个", "青柠汁"),
        ("冰块", "", "冰块"),
        ("3 cl de rhum blanc", "3 cl", "Rhum blanc"),
        ("2 traits d’angostura", "2 traits", "Angostura"),
        ("1 cucharadita de azúcar", "1 cucharadita", "Azúcar"),
        ("2 cl De Kuyper", "2 cl", "De Kuyper"),
    ],
)
def test_line_is_split_with_the_amount_before_or_after_the_ingredient(
    line: str, amount: str, ingredient: str
) -> None:
    found = split_ingredient(line)
    assert (found.amount, found.ingredient) == (amount, ingredient)


def test_longest_chinese_lines_are_split_within_a_second() -> None:
    started = time.process_time()
    for pattern in ("1", "一", "1个", "青柠", "半", "约 ", "汁 1"):
        split_ingredient(("酒" + pattern * LENGTH_MAX)[:LENGTH_MAX])
    assert time.process_time() - started < 1
