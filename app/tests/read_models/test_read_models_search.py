import sys
from collections import defaultdict

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from bitebyte.read_models.search_index import (
    SearchIndex,
    SearchText,
    is_within,
    search_terms,
    search_words,
)
from bitebyte.read_models.search_synonyms import OTHER_LANGUAGE


def index_of(items) -> SearchIndex:
    numbers_by_text = defaultdict(set)
    for number, texts in enumerate(items):
        for text in texts:
            numbers_by_text[text].add(number)
    terms = {text.text: search_terms(text.text) for text in numbers_by_text}
    return SearchIndex(numbers_by_text, terms)


MENU = {
    "Margarita": "Tequila Lime juice",
    "Daiquiri": "White rum Lime juice Sugar syrup",
    "Gin Fizz": "Gin Lemon juice",
    "Gimlet": "Gin Lime cordial",
    "Caña Sour": "Rum",
    "莫吉托": "Rum Mint",
    "Rhabarberschorle": "Rhabarbersirup Soda",
    "Virgin Colada": "Pineapple juice Coconut cream",
}
INDEX = index_of(
    [SearchText(name, 4), SearchText(ingredients, 1)] for name, ingredients in MENU.items()
)
NAMES = list(MENU)


@pytest.mark.parametrize(
    ("query", "found"),
    [
        ("margarita", ["Margarita"]),
        ("MARGA", ["Margarita"]),
        ("magarita", ["Margarita"]),
        ("margartia", ["Margarita"]),
        ("dacquiri", ["Daiquiri"]),
        ("gin", ["Gin Fizz", "Gimlet"]),
        ("gin lime", ["Gimlet"]),
        ("lime gin", ["Gimlet"]),
        ("cana", ["Caña Sour"]),
        ("limette", ["Margarita", "Daiquiri", "Gimlet"]),
        ("Limettensaft", ["Margarita", "Daiquiri"]),
        ("zucker", ["Daiquiri"]),
        ("minze", ["莫吉托"]),
        ("吉托", ["莫吉托"]),
        ("ananas saft", ["Virgin Colada"]),
        ("rhubarb", ["Rhabarberschorle"]),
        ("virgincolada", ["Virgin Colada"]),
        ("whisky", []),
        ("%", []),
        ("", NAMES),
    ],
)
def test_search_matches_prefixes_typos_and_translations(query: str, found: list[str]) -> None:
    assert [NAMES[number] for number in INDEX.find(query)] == found


@pytest.mark.parametrize(
    ("query", "found"),
    [("beer", {1}), ("Bier", {1}), ("ale", {2}), ("ginger beer", {0, 1}), ("Ingwerbier", {0, 1})],
)
def test_ginger_beer_is_no_beer(query: str, found: set[int]) -> None:
    menu = ("Mule: vodka, ginger beer", "Shandy: beer, ginger beer", "Pale Ale", "Ginger Ale")
    assert set(index_of([SearchText(text, 1)] for text in menu).find(query)) == found


@pytest.mark.parametrize(
    "spellings", ["Gin & Tonic|gin and tonic|Gin 'n' Tonic|gin y tonic", "B-52|b52|B 52"]
)
def test_each_spelling_of_a_name_finds_the_others(spellings: str) -> None:
    names = spellings.split("|")
    index = index_of([SearchText(name, 4)] for name in (*names, "Gin Fizz No. 52"))
    for query in names:
        assert index.find(query) == list(range(len(names))), query


@given(word=st.text("abcdefgh", min_size=4, max_size=12), data=st.data())
def test_one_typo_is_within_edit_distance_one(word: str, data: st.DataObject) -> None:
    at = data.draw(st.integers(0, len(word) - 2))
    letter = data.draw(st.sampled_from("abcdefgh"))
    for typed in (
        word[:at] + word[at + 1 :],
        word[:at] + letter + word[at:],
        word[:at] + letter + word[at + 1 :],
        word[:at] + word[at + 1] + word[at] + word[at + 2 :],
    ):
        assert is_within(typed, word, 1)
        assert is_within(word, typed, 1)
    assert not is_within(word + "xyz", word, 2)


@example("𝕊")  # unchanged by lowercasing, but decomposes to a capital S
@given(st.text(max_size=60))
def test_any_query_is_normalised_and_returns_no_duplicates(query: str) -> None:
    found = INDEX.find(query)
    assert len(set(found)) == len(found)
    assert all(word == search_words(word)[0] for word in search_words(query))


def test_translation_table_keys_are_already_normalised() -> None:
    assert all(search_words(word) == [word] for word in OTHER_LANGUAGE)


@pytest.mark.parametrize("query", ["egg", "ei", "gin", "ice", "rum", "tea"])
def test_a_short_word_is_not_found_as_part_of_another(query: str) -> None:
    prose = SearchText("Ein original eiskalter Drink, teasing, with rumour", 1, is_prose=True)
    assert index_of([[SearchText("Virgin juice crumble", 2), prose]]).find(query) == []


def test_an_index_keeps_one_list_of_items_for_the_words_that_they_share() -> None:
    def size_with(text: str) -> int:
        return sys.getsizeof(index_of([[SearchText(text, 1)]] * 500))

    assert size_with("stirred with ice and strained over one large cube") < 1.1 * size_with("ice")


def test_whole_word_matches_rank_first_and_hide_prefix_matches_of_short_words() -> None:
    drinks = [("Lemonade", "Soda"), ("Ginger Mule", "Rum"), ("Sour", "Gin, Lemon juice")]
    texts = [[SearchText(name, 4), SearchText(ingredients, 2)] for name, ingredients in drinks]
    assert index_of(texts).find("gin") == [2]
    assert index_of(texts).find("lemon") == [2, 0]
    assert index_of(texts[:2]).find("gin") == [1]
