"""Tests that a text is divided into its parts before its ingredients are read. The texts were
written for these tests. In them, ` / ` separates lines."""

from typing import Any

import pytest

from bitebyte.domain.menu.product_details import METHOD_LENGTH_MAX
from bitebyte.files.menus.format_detection import choose_parser
from bitebyte.files.menus.menu_builder import ParsedMenu
from bitebyte.files.menus.pasted_recipes import PastedRecipe, read_pasted
from bitebyte.files.menus.recipe_lines import CurrentMenu, ReadOptions
from bitebyte.files.menus.recipe_text import read_recipe_text
from bitebyte.measures.parser import parse_stated_sizes, read_measure

GIN = ["2 oz Gin"]
TABLE = "| Amount | Ingredient | Brand | / |--:|---|---|"


def paste(text: str, servings: int | None = None) -> PastedRecipe:
    (recipe,) = read_pasted(text.replace(" / ", "\n"), servings=servings).recipes
    return recipe


def lines_of(recipe: PastedRecipe) -> list[str]:
    return [
        f"{line.amount} {line.ingredient}".strip() + ("?" if line.is_optional else "")
        for line in recipe.lines
    ]


def upload(text: str, **options: Any) -> ParsedMenu:
    data = text.replace(" / ", "\n").encode()
    return choose_parser(data)(data, currency="EUR", options=ReadOptions(**options))


@pytest.mark.parametrize(
    ("text", "name", "source"),
    [
        ("Harbour / Sam Reed, 2008 / 2 oz gin", "Harbour", "Sam Reed, 2008"),
        ("Harbour (Sam Reed, 2008) / 2 oz gin", "Harbour", "Sam Reed, 2008"),
        ("# Harbour / *From The Dock Book* / - 2 oz gin", "Harbour", "From The Dock Book"),
        (
            "Harbour / 2 oz gin / [Dock](https://example.org/a)",
            "Harbour",
            "Dock https://example.org/a",
        ),
        ("Dock Sour Recipe | Example / May 4, 2020 / 2 oz gin", "Dock Sour", ""),
        ("Drinks / Popular / How to Make a Dock Sour / By Sam / 2 oz gin", "Dock Sour", "By Sam"),
        ("From Russia with Love / 2 oz gin", "From Russia with Love", ""),
        ("[1/2/26, 18:22] Sam: here's the Dock Sour I made / 2 oz gin", "Dock Sour", ""),
        ("Sam — Today at 9:14 PM / Dock Sour / 2 oz gin", "Dock Sour", ""),
        ("Anyway the Dock Runner is a small drink for a hot day. / 2 oz gin", "Dock Runner", ""),
        ("Heute gibt es wieder den Negroni, wie jeden Freitag. / 2 oz gin", "Negroni", ""),
        ("you should try this / 2 oz gin", "", ""),
    ],
)
def test_title_is_told_from_its_credit_and_its_page(text: str, name: str, source: str):
    recipe = paste(text)
    assert (recipe.name, recipe.source, lines_of(recipe)) == (name, source, GIN)


@pytest.mark.parametrize(
    "sentence", ["Can be dressed with lemon peel.", "You'll need: a shaker, a sieve"]
)
def test_sentence_is_a_step_and_no_ingredient(sentence: str):
    recipe = paste(f"Harbour / 2 oz gin / {sentence}")
    assert (lines_of(recipe), recipe.method) == (GIN, sentence)


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("Ingredients – for two drinks / 100 ml gin", ["50 ml Gin"]),
        ("Serves 8 / ¼ cup syrup / 4 shots rum", ["7.5 ml Syrup", "0.5 shot Rum"]),
        ("4 oz gin / Shake. This makes two drinks.", GIN),
        ("Serves 2 / 2 parts gin / 1 part lime", ["2 parts Gin", "1 part Lime"]),
        ("4 berries (optional, such as raspberries)", ["4 Berries (such as raspberries)?"]),
        ("1 oz each gin and Campari", ["1 oz Gin", "1 oz Campari"]),
        ("2 oz gin / .75 lime / .5 simple", [*GIN, ".75 oz Lime juice", ".5 oz Simple syrup"]),
        ("2 oz gin / 1 ginger beer / 1/2 lime", [*GIN, "1 Ginger beer", "1/2 Lime"]),
        (
            "2 oz gin / Club soda / Lemon twist / Stir, top with soda.",
            [*GIN, "top up Club soda", "1 Lemon twist?"],
        ),
        ("Just shake 2 oz gin and 1 oz lime juice with ice.", [*GIN, "1 oz Lime juice"]),
        ("2 oz gin / 1 oz rum / 60 ml gin / 30 ml rum", [*GIN, "1 oz Rum"]),
        (
            "- 2 oz gin / - Petals from the large red roses behind the house",
            [*GIN, "Petals from the large red roses behind the house"],
        ),
        ("2 oz [60 ml] gin, adjust to taste", ["2 oz (60 ml) Gin"]),
        ("Gin 50 ml (chilled)", ["50 ml Gin"]),
        ("1 shot espresso (about 30 ml)", ["30 ml Espresso"]),
        ("2 oz gin / Stir. / 1 oz of it is plenty", GIN),
        ("Ingredients / 1 cocktail shaker / 2ozgin", GIN),
        (
            "40mls/1.5 ounces of rum / 2dashes bitters",
            ["40 mls / 1.5 ounces Rum", "2 dashes Bitters"],
        ),
        (
            "2 oz gin / Lime juice / Tonic / Stir, top with tonic, garnish with a lime wheel.",
            [*GIN, "Lime juice", "top up Tonic"],
        ),
        (
            "Shake 2 oz gin and a teaspoon of fine white sugar or a splash of honey syrup.",
            [*GIN, "a teaspoon Fine white sugar"],
        ),
        (
            "Shake 2 oz gin and 1 oz very good old dark Jamaican rum.",
            [*GIN, "1 oz Very good old dark Jamaican rum"],
        ),
        ("2 oz gin or 2 oz vodka", ["2 oz Gin or 2 oz vodka"]),
        ("2 oz (chilled) of gin / 3 (1 cm) slices ginger", [*GIN, "3 slices Ginger (1 cm)"]),
        ("2 oz gin / 1 oz juice from 2 limes", [*GIN, "1 oz Lime juice"]),
        ("2 oz gin / 1 large ice cube", GIN),
        ("2 oz gin / 3 /4 oz. rum", [*GIN, "3/4 oz. Rum"]),
        (
            "2 oz gin / Agua con gas / Paso a paso: / Colocar hielo y completar con agua con gas.",
            [*GIN, "top up Agua con gas"],
        ),
        ("2 oz gin / Fill with soda water and stir.", [*GIN, "top up Soda water"]),
        ("2 oz gin / 1 oz rum / Pour into the tin: / - 2 oz of gin", [*GIN, "1 oz Rum"]),
        ("2 oz | Gin |", GIN),
        ("4 oz energy drink", ["4 oz Energy drink"]),
        ("2 oz of your favourite gin", ["2 oz Your favourite gin"]),
        ("4 oz tonic / Pour in 2 ounces of gin.", ["4 oz Tonic", "2 ounces Gin"]),
        ("2 oz gin / Shake the 2 oz gin, and add 1 oz ginger beer.", [*GIN, "1 oz Ginger beer"]),
        ("2 oz gin / Stir. / Express the oil of an orange twist.", GIN),
        ("2 oz gin / Stir. / Makes 8 servings: / 16 oz gin", GIN),
        (
            "1. Muddle: / - 4 strawberries / 2. Added the following to the shaker: / - 60 ml rum"
            " / Float: / - 1 tsp absinthe",
            ["4 Strawberries", "60 ml Rum", "1 tsp Absinthe"],
        ),
        ("2 oz gin / 2 big dashes bitters", [*GIN, "2 big dashes Bitters"]),
    ],
)
def test_lines_make_one_drink(text: str, lines: list[str]):
    assert lines_of(paste(f"Harbour / {text}")) == lines


@pytest.mark.parametrize(
    "rest",
    [
        " or 1 oz vodka and 2 dashes bitters",
        " or 2 oz vodka and 3 juniper berries",
        " OR a few dashes juniper bitters",
        ". (Keep it in the freezer. Any brand will do.)",
    ],
)
def test_other_amount_or_aside_is_shown_and_not_poured(rest: str):
    recipe = paste(f"Harbour / 2 oz gin{rest}")
    assert (lines_of(recipe), recipe.unplaced) == (GIN, (rest.lstrip(". "),))


@pytest.mark.parametrize(
    ("text", "file_name", "names"),
    [
        ("- 2 oz gin / - 1 oz lime juice / Shake.", "dock-sour.md", ["Dock Sour"]),
        ("## Ingredients / - 2 oz gin / - 1 oz lime juice", "Dock sour.MD", ["Dock sour"]),
        ("# Harbour / - 2 oz gin / - 1 oz lime juice", "dock-sour.md", ["Harbour"]),
        ("Drink,Price / Negroni,9 / Daiquiri,8", "tonight.md", ["Negroni", "Daiquiri"]),
    ],
)
def test_markdown_recipe_without_a_title_is_named_after_its_file(
    text: str, file_name: str, names: list[str]
):
    assert [drink.name for drink in upload(text, file_name=file_name).products] == names


def test_divided_line_loses_the_size_of_the_whole_batch():
    text = "Harbour\nServes 2\n4 oz gin (120 ml), chilled"
    (line,) = read_pasted(text, keeps_words=True).recipes[0].lines
    assert (line.amount, line.full_name) == ("2 oz", "Gin, chilled")


def test_long_list_on_one_line_is_split():
    items = [f"10 ml homemade spiced autumn syrup {letter}" for letter in "BCDFGHJKLM"]
    assert len(paste(f"Harbour / Ingredients / {', '.join(items)}").lines) == len(items)


def test_steps_continue_after_the_equipment():
    recipe = paste("Harbour / 2 oz gin / Method: / Equipment: / a jug / 1. Stir. / 2. Strain.")
    assert recipe.method == "Stir.\nStrain."


def test_paragraph_under_garnish_is_a_step_and_the_next_is_no_garnish():
    step = "Carefully balance a long strip of peel " + "across the glass and " * 8 + "leave it."
    recipe = paste(f"Harbour / 2 oz gin / Garnish / {step} / A treat for a cold evening.")
    assert (recipe.garnish, recipe.method.splitlines()[0]) == ("", step)


def test_sentence_after_an_ingredient_stays_visible():
    text = "Harbour / - 2 oz gin: any dry one will do nicely"
    assert (lines_of(paste(text)), paste(text).unplaced) == (GIN, ("any dry one will do nicely",))
    assert [entry.text for entry in upload(text).entries.left_out] == ["any dry one will do nicely"]


@pytest.mark.parametrize(
    ("listed", "step", "count"),
    [
        ("1 lime wedge", "Garnish with the lime wedge.", 2),
        ("1 lime", "Garnish with the lime.", 2),
        ("1 cocktail cherry", "Garnish: cherry", 2),
        ("1 oz lime juice", "Garnish with the lime wedge.", 3),
        ("8 mint leaves", "Garnish with a mint sprig.", 3),
    ],
)
def test_garnish_is_added_only_if_the_list_lacks_it(listed: str, step: str, count: int):
    (drink,) = upload(f"Harbour / 2 oz gin / {listed} / {step}").products
    assert len(drink.lines) == count
    assert not any(line.ingredient.startswith("The") for line in drink.lines)


@pytest.mark.parametrize(
    "text", ["Serves 6-8 / 12 oz gin", "12 oz gin / 3 cups tonic", "Serves 20 / 12 oz gin"]
)
def test_unclear_yield_is_asked_for(text: str):
    assert paste(f"Harbour / {text}").is_yield_unclear
    answered = paste(f"Harbour / {text}", servings=6)
    assert (lines_of(answered)[:1], answered.is_yield_unclear) == (GIN, False)


def test_yield_that_leaves_too_little_does_not_divide_a_file():
    menu = upload("Harbour / Serves 10 / 30 ml gin / 30 ml rum / Stir.")
    assert "too small for 10 drinks" in str(menu)
    assert lines_of(paste("Harbour / Serves 6 / 1 bottle wine / 60 ml rum"))[1] == "10 ml Rum"


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("Ingredients2 oz gin / 1 oz rum", [*GIN, "1 oz Rum"]),
        ("2 oz gin - 1 oz rum - ice. Stir.", [*GIN, "1 oz Rum"]),
        (
            "Just shake equal parts gin, rum, and cream.",
            ["1 part Gin", "1 part Rum", "1 part Cream"],
        ),
        ("Add 1 oz each dry and sweet vermouth.", ["1 oz Dry vermouth", "1 oz Sweet vermouth"]),
        ("Versez 6 cl de rhum et 2 cl de gin dans un verre.", ["6 cl Rhum", "2 cl Gin"]),
        ("将45毫升金酒和90毫升汤力水倒入杯中。", ["45毫升 金酒", "90毫升 汤力水"]),
        ("2 oz white rum / Float 1 oz dark rum on top.", ["2 oz White rum", "1 oz Dark rum"]),
        ("4 oz gin / Strain into two chilled glasses.", GIN),
        (":apple: / 2 oz gin[^1] / [^1]: Any will do.", GIN),
        ("2 oz gin / Top with a splash of soda", [*GIN, "a splash Soda"]),
        ("1 lemon sliced + more for garnish / 2 oz gin", ["1 Lemon sliced", *GIN]),
        ("2 oz gin (or 1 oz rum + 2 dashes bitters)", GIN),
        ("Ingredients / Scale / 2 oz gin / ¼ maple syrup", [*GIN, "¼ oz Maple syrup"]),
        ("2 oz gin / Juice from 1 fresh squeezed lime", [*GIN, "Juice of 1 Lime juice"]),
        ("2 oz gin / Garnish: salt / Combine a small amount of salt and rim the glass.", GIN),
        ("6 cl Rum / Mit 2 cl Gin auffüllen.", ["6 cl Rum", "2 cl Gin"]),
        ("6 cl Rum / Wasser (Soda)", ["6 cl Rum", "Wasser (Soda)"]),
        ("2 oz gin / Equipment / - 2 double glasses", GIN),
    ],
)
def test_pour_is_read_and_not_marked(text: str, lines: list[str]):
    pasted = read_pasted(f"Harbour / {text}".replace(" / ", "\n"))
    assert (lines_of(pasted.recipes[0]), pasted.recipes[0].is_yield_unclear) == (lines, False)
    assert not any(line.lacking for line in pasted.lines)


def test_steps_that_do_not_fit_are_shown_in_order():
    steps = [f"Stir {'slowly ' * 120}{number}." for number in range(3)] + ["Serve."]
    text = " / ".join(["Harbour", "2 oz gin", *steps])
    recipe = paste(text)
    assert len(recipe.method) <= METHOD_LENGTH_MAX
    assert [*recipe.method.splitlines(), *recipe.unplaced] == steps
    assert "first 2,000 characters of the instructions" in str(upload(text).notes)


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (
            "# Mojito / ### Original / - 2 oz rum / ### Modern / - 1 oz rum",
            ["Mojito (Original)", "Mojito (Modern)"],
        ),
        ("# Mojito / - 2 oz rum / ## Frozen / - 1 oz rum", ["Mojito", "Mojito (Frozen)"]),
        (
            "--- / title: Grog / --- / ## Modern Grog / - 2 oz rum / ## Navy / - 1 oz rum",
            ["Modern Grog", "Grog (Navy)"],
        ),
        ("# Tiki / ## Quay / - 2 oz rum / ## Dock / - 1 oz rum", ["Quay", "Dock"]),
    ],
)
def test_version_is_named_after_the_heading_above_it(text: str, names: list[str]):
    assert [drink.name for drink in upload(text).products] == names


def test_table_under_each_heading_is_a_drink():
    read = upload(f"## Quay / {TABLE} / | .5 oz | Gin | | / ## Dock / {TABLE} / | 2 oz | Rum | - |")
    assert [
        (drink.name, [(line.ingredient, line.quantity_base) for line in drink.lines])
        for drink in read.products
    ] == [("Quay", [("Gin", 15_000)]), ("Dock", [("Rum", 60_000)])]


def test_heading_above_ingredients_without_amounts_is_a_drink_to_finish():
    (drink,) = upload("## Harbour / - gin / - lime juice").products
    assert [line.ingredient for line in drink.unfinished_lines or ()] == ["gin", "lime juice"]
    assert upload("## Spirits / - gin / - rum").mapping is not None


def test_second_import_adds_no_garnish_to_the_description():
    text = "Harbour / 2 oz gin / Garnish: lemon and lime wheels"
    (first,) = upload(text).products
    (second,) = upload(text, menu=CurrentMenu({"harbour": first})).products
    assert second.description == first.description == "Garnish: lemon and lime wheels"


@pytest.mark.parametrize("title", ["Corpse Reviver #2", "Harbour: a classic", "1920", "No"])
def test_front_matter_is_yaml_whose_values_stay_text(title):
    lines = "ingredients: [2 oz gin, 1 oz lime juice] / tags: &tags [sour] / steps: *tags"
    method = "instructions: | /   Shake with ice. /   Grate almond on top."
    (drink,) = upload(f"--- / {lines} / title: {title} / {method} / ---").products
    assert (drink.name, [line.ingredient for line in drink.lines]) == (title, ["Gin", "Lime juice"])
    assert drink.details.method == "Shake with ice.\nGrate almond on top."


def test_front_matter_about_other_recipes_is_no_remark():
    head = (
        "--- / title: Harbour / ingredients: [2 oz gin] / related: [mezcal-sour] / note: Has nuts"
    )
    (recipe,) = read_recipe_text(f"{head} / ---".replace(" / ", "\n")).recipes
    assert [remark.text for remark in recipe.remarks] == ["Has nuts"]


def test_front_matter_gives_the_lines_and_the_source():
    head = "--- / title: Harbour / ingredients: /   - 2 oz gin / tags: /   - sour"
    (drink,) = upload(f"{head} / source: https://example.org/?a=1&copy=2 / --- / Shake.").products
    assert drink.details is not None
    assert (len(drink.lines), drink.details.source) == (1, "https://example.org/?a=1&copy=2")


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        (
            "- Dry gin / - Lime / - Mint / Muddle 6 mint leaves. / Add the gin (2 oz) and 1 oz"
            " lime juice.",
            ["2 oz Dry gin", "1 oz Lime juice", "6 Mint leaves"],
        ),
        ("- 1 oz gin / - Rum / Add 1 oz rum. / Stir, then add 2 oz rum.", ["1 oz Gin", "Rum"]),
        ("- Dark rum / - White rum / Add 1 oz rum.", ["Dark rum", "White rum"]),
        ("- 2 oz gin / - Lemon twist / Garnish with a lemon twist.", [*GIN, "1 Lemon twist?"]),
    ],
)
def test_line_takes_its_amount_from_a_step_that_can_mean_no_other(text: str, lines: list[str]):
    assert lines_of(paste(f"Harbour / {text}")) == lines


@pytest.mark.parametrize(
    ("text", "lines"),
    [
        ("2 oz gin / 1 large, thick lemon peel to garnish", [*GIN, "1 Large thick lemon peel?"]),
        ("Shake 2 oz gin and 1 oz sweet and sour with ice.", [*GIN, "1 oz Sweet and sour"]),
        ("Shake 2 oz gin and 1 oz cream (or 1 oz milk and 1 egg).", [*GIN, "1 oz Cream"]),
        ("2 oz gin / Sugar cube or 1 tsp syrup / 1 oz rum", [*GIN, "1 Sugar cube", "1 oz Rum"]),
        ("- 2 oz gin / - Ice for shaking / - Cava", [*GIN, "Cava"]),
        ("2 oz gin / Nutmeg", [*GIN, "sprinkle Nutmeg"]),
        ("- 2 oz gin / - Cava /  / Stir well. /  / Top with cava.", [*GIN, "top up Cava"]),
        ("Ingredients / Honey water / 1 cup honey / Cocktail / 2 oz gin", GIN),
    ],
)
def test_list_has_each_ingredient_of_the_drink_under_its_whole_name(text: str, lines: list[str]):
    assert lines_of(paste(f"Harbour / {text}")) == lines


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("- Dock Sour / - 2 oz gin", "Dock Sour"),
        ("here's how it's done: / 2 oz gin", ""),
        ("The Recipe / 2 oz gin", ""),
    ],
)
def test_title_may_be_a_bullet_but_no_label(text: str, name: str):
    recipe = paste(text)
    assert (recipe.name, lines_of(recipe)) == (name, GIN)


def test_number_below_its_label_is_the_yield_and_no_amount():
    recipe = paste("Dock Sour / Servings: / 2 / Quick / Ingredients / 4 oz gin")
    assert (recipe.servings, lines_of(recipe)) == (2, GIN)


def test_step_that_introduces_the_list_begins_the_method():
    step = "In a tall glass that is full of ice, build:"
    recipe = paste(f"Harbour / {step} / 2 oz gin / Garnish the drink with a cherry.")
    assert recipe.garnish == "a cherry"
    assert paste(f"Harbour / {step} / 2 oz gin / Stir.").method == f"{step}\nStir."


@pytest.mark.parametrize(
    ("line", "amount", "unit"),
    [
        ("Rinse of absinthe", "5", "ml"),
        ("A sprinkle of ground cinnamon", "1", "pinch"),
        ("Grated nutmeg, for garnish", "1", "pinch"),
        ("120 top up soda", "120", "ml"),
    ],
)
def test_rinse_spice_and_top_up_have_a_usual_size(line: str, amount: str, unit: str):
    (drink,) = upload(f"Harbour / 2 oz gin / {line}").products
    assert [(line.amount, line.unit) for line in drink.lines[1:]] == [(amount, unit)]


def test_large_number_before_a_top_up_is_no_count():
    sizes = parse_stated_sizes("top:80 ml")
    assert read_measure("120 top up", ingredient="Soda", sizes=sizes).quantity.base == 120_000
