"""Tests that every allergen in a cell is imported, however the cell separates them."""

import json
from random import Random

import pytest

from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.tables.column_mapping import MappingOverrides, Question
from bitebyte.vocabulary import word_table

CODES = {"a": "gluten", "c": "eggs", "g": "milk", "m": "mustard", "1": "gluten", "7": "milk"}


def read(text: str, *answers: str) -> ParsedMenu:
    options = ReadOptions(stated=MappingOverrides(answers))
    return choose_parser(text.encode())(text.encode(), currency="EUR", options=options)


def table(*cells: str, header: str = "Allergens") -> str:
    rows = (f'Drink {at},4,"{cell}"' for at, cell in enumerate(cells))
    return "\n".join((f"Name,Price,{header}", *rows))


def questions(menu: ParsedMenu) -> list[Question]:
    assert menu.mapping is not None
    return menu.mapping.questions


def allergens(menu: ParsedMenu) -> list[set[str]]:
    assert menu.errors == ()
    return [set((drink.details and drink.details.allergens) or ()) for drink in menu.products]


@pytest.mark.parametrize(
    ("cell", "expected"),
    [
        ("eggs nuts", "eggs nuts"),
        ("Tree nuts sulphur dioxide", "nuts sulphites"),
        ("milk and eggs", "milk eggs"),
        ("Contains: milk & soya. May contain traces of nuts", "milk soybeans nuts"),
        ("Eier Nüsse", "eggs nuts"),
        ("leche y huevo", "milk eggs"),
        ("fruits à coque + œufs", "nuts eggs"),
        ("含有牛奶和鸡蛋花生", "milk eggs peanuts"),
    ],
)
def test_names_are_read_without_a_question(cell: str, expected: str) -> None:
    menu = read(table(cell))
    assert (questions(menu), allergens(menu)) == ([], [set(expected.split())])


@pytest.mark.parametrize(
    ("cell", "asked"),
    [
        ("G M", "g m"),
        ("A C G, G", "a c g"),
        ("ACG", "a c g"),
        ("1 3 7", "1 3 7"),
        ("(1.3)", "1 3"),
        ("1-3", "1 2 3"),
        ("①⑦", "① ⑦"),
        ("milk 🥜🦐", "🥜 🦐"),
        ("gluten (barley) E220", "barley e220"),
        ("牛奶腰果", "腰果"),
        ("n/a", "n/a"),
        ("traces", "traces"),
    ],
)
def test_each_unknown_term_is_asked_about_once_and_holds_its_rows_back(
    cell: str, asked: str
) -> None:
    menu = read(table(cell, f"{cell}; fish", "fish"))
    assert [question.value for question in questions(menu)] == asked.split()
    assert [error.row for error in menu.errors] == [2, 3]


@pytest.mark.parametrize(
    ("cell", "expected"),
    [
        ("gluten free", ""),
        ("no nuts or eggs", ""),
        ("Gluten-free contains nuts", "nuts"),
        ("milk no nuts", "milk"),
        ("not gluten free", "gluten"),
        ("不含坚果含牛奶", "milk"),
    ],
)
def test_a_negation_is_one_question_with_the_right_suggestion(cell: str, expected: str) -> None:
    (question,) = questions(read(table(cell)))
    answered = read(table(cell), *question.answers[0].stated.columns)
    assert allergens(answered) == [set(expected.split())]


def test_an_answer_about_a_whole_cell_wins_over_the_answers_about_its_codes() -> None:
    answers = ("#3~g=milk", "#3~G M=fish; sesame", "#3~eggs nuts=eggs", "#3:A C=lupin")
    menu = read(table("G", "G M", "eggs nuts", "A C", "G eggs"), *answers)
    assert allergens(menu) == [{"milk"}, {"fish", "sesame"}, {"eggs"}, {"lupin"}, {"milk", "eggs"}]


def test_a_yes_no_column_keeps_the_other_allergens_that_it_names() -> None:
    text = table("soy nuts", "yes (soy, almond)", "no", header="Milk")
    assert [question.value for question in questions(read(text))] == ["almond"]
    both = {"milk", "soybeans", "nuts"}
    assert allergens(read(text, "#3~almond=nuts")) == [both, both, set()]


def test_an_ingredients_cell_and_json_lists_are_split_too() -> None:
    text = (
        "product,price,contents_of,contents_allergens,ingredient,amount\n"
        "Flip,8,,,Advocaat,4 cl\nFlip,8,,,Gin,2 cl\n,,Advocaat,eggs G,,\n,,Gin,none,,"
    )
    assert [question.value for question in questions(read(text))] == ["g"]
    assert [one.allergens for one in read(text, "#4~g=milk").contents] == [("eggs", "milk"), ()]
    drink = {"name": "Flip", "price": "8", "allergens": ["eggs nuts"]}
    for document in ([drink], {"sections": [{"name": "Short", "products": [drink]}]}):
        assert allergens(read(json.dumps(document))) == [{"eggs", "nuts"}]


@pytest.mark.parametrize("seed", range(10))
def test_no_allergen_that_a_cell_names_is_lost(seed: int) -> None:
    random = Random(seed)
    lists = word_table("headers", "allergens")
    names = {name: key for key, listed in lists.items() for name in listed.split(", ")}
    meanings = names | CODES | {"no celery": "", "lupin free": ""}
    pool = [*names, *[*CODES, "no celery", "lupin free"] * 5]
    gaps = (
        " ",
        "  ",
        ", ",
        ";",
        " / ",
        " and ",
        " & ",
        "+",
        "\n",
        " | ",
        "\u00a0",
        "、",
        " may contain ",
    )
    rows = [random.sample(pool, random.randint(1, 5)) for _ in range(40)]
    cells = (
        "".join(random.choice((word, word.title())) + random.choice(gaps) for word in row[:-1])
        + row[-1]
        for row in rows
    )
    text, answers = table(*cells), dict[str, str]()
    while asked := questions(menu := read(text, *answers.values())):
        for question in asked:
            assert question.value not in answers
            (answer,) = (one for one in question.answers if one.field == meanings[question.value])
            (answers[question.value],) = answer.stated.columns
    assert allergens(menu) == [{meanings[word] for word in row} - {""} for row in rows]


@pytest.mark.parametrize("none", ["none", "Keine", "aucun", "ninguno", "无"])
def test_none_is_read_in_every_language(none: str) -> None:
    menu = read(
        "product,price,abv,allergens,ingredient,amount,contents_of,contents_abv,contents_allergens\n"
        f"Water,2,{none},{none},Soda,20 cl,,,\n,,,,,,Soda,{none},{none}"
    )
    assert (questions(menu), menu.errors) == ([], ())
    details, (soda,) = menu.products[0].details, menu.contents
    assert details is not None
    assert (details.allergens, details.clears_abv) == ((), True)
    assert (soda.allergens, soda.clears_abv) == ((), True)
