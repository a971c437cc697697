"""Tests that the text reader loses no ingredient silently, whatever text stands around it."""

import random
from typing import get_args

import pytest

from bitebyte.files.menus.pasted_recipes import PastedText, read_pasted
from bitebyte.files.menus.text_words import Role

TEXTS_PER_LANGUAGE = 60

LANGUAGES = {
    "en": (
        "{} oz {}|{}ml {}|{} ounces of {}|{} dashes {}|{} parts {}|{1}: {0} ml|{1} ({0} oz)",
        "white rum|dark rum|gin|sloe gin|orange juice|orange bitters|tonic water|zorp",
        "Add {} and {}, then stir.|I like it with {}, and my aunt takes {} too.|Garnish: {}"
        "|{}, plus {} for serving|Top with {}.|Ingredients for one: {}|Strain into a glass with {}",
        "Ingredients|Method|Notes|For the syrup:|Garnish|Glass|Comments|Shake well.",
    ),
    "de": (
        "{} cl {}|{} TL {}|{} Spritzer {}|{1} {0} ml",
        "Wodka|Limettensaft|Zuckersirup|Sekt|Zorp",
        "{} und {} in den Shaker geben.|Man nehme {} sowie {}.|Mit {} auffüllen.|Deko: {}",
        "Zutaten|Zubereitung|Tipp|Quelle|Gut schütteln.",
    ),
    "es": (
        "{} ml de {}|{} onzas de {}|{} cucharaditas de {}",
        "ron blanco|tequila|zumo de lima|azúcar|zorp",
        "Añade {} y {} con hielo.|Se prepara con {}, {}.|Completar con {}.",
        "Ingredientes:|Preparación|Notas|Agitar bien.",
    ),
    "fr": (
        "{} cl de {}|{} traits de {}|{} c. à soupe de {}",
        "rhum|vodka|jus de citron vert|champagne|zorp",
        "Versez {} et {} dans un shaker.|Pour le préparer, il faut {}, {}.|Décoration : {}",
        "Ingrédients|Préparation|Astuce|Secouez.",
    ),
    "zh": (
        "{}毫升{}|{1} {0}ml|{}滴{}",
        "金酒|伏特加|汤力水|青柠汁",
        "将{}和{}倒入杯中。|加入{}\uff0c再加入{}。|装饰\uff1a{}",
        "材料|做法|备注|摇匀。",
    ),
}
"""Each language's amounts, ingredients, sentences, and lines without an ingredient."""
LAYOUTS = [
    *["{}", "- {}"] * 4,
    *("1. {}", "## {}", "**{}**", "> {}", "{} - {} - {}", "{}; {}", "{} {}", "{} / {}", "{}:"),
    *("| {} | {} |", "title: {}", "[^1]: {}", "{} ({})", "{}, or {}", "la " * 700 + "{}"),
]


def random_text(language: str, dice: random.Random) -> tuple[str, list[str]]:
    """Returns a text and its amounts. They differ so much that none restates another."""
    amounts, names, sentences, others = (part.split("|") for part in LANGUAGES[language])
    numbers, used = dice.sample(["3", "4", "6", "8", "11", "15", "22", "59"], 8), list[str]()
    lines = dice.choice([[], ["Harbour"], ["# Harbour"]])
    while len(numbers) > 2:
        layout = dice.choice(dice.choice([LAYOUTS, LAYOUTS, sentences, others, [""]]))
        taken = [numbers.pop() for _ in range(layout.count("{}"))]
        used += taken
        # One unit for each text, because `3 cl` would restate `30 ml`.
        amounts = amounts if len(amounts) == 1 else [dice.choice(amounts)]
        lines.append(layout.format(*(amounts[0].format(n, dice.choice(names)) for n in taken)))
    return "\n".join(lines), used


def visible(pasted: PastedText) -> str:
    """Returns the recipes' lines and garnishes, and the marks."""
    lines = (line for recipe in pasted.recipes for line in recipe.lines)
    return "\n".join(
        (
            *(f"{line.amount} {line.full_name or line.ingredient}" for line in lines),
            *(recipe.garnish for recipe in pasted.recipes),
            *(mark for line in pasted.lines for mark in line.lacking),
        )
    )


@pytest.mark.parametrize("language", LANGUAGES)
def test_every_amount_is_in_a_line_or_marked(language: str):
    roles: list[Role] = [role for role in get_args(Role) if role != "ignored"]
    for seed in range(TEXTS_PER_LANGUAGE):
        dice = random.Random(seed)
        text, numbers = random_text(language, dice)
        stated: dict[int, Role] = {dice.randint(1, 12): dice.choice(roles)}
        shown = visible(read_pasted(text, roles=stated, keeps_words=True, servings=1))
        found = "".join(x if x.isdecimal() else " " for x in shown).split()
        assert set(numbers) <= set(found), (seed, text, stated)


@pytest.mark.parametrize("name", ["dark rum", "orange bitters", "sloe gin", "honey", "Sekt"])
@pytest.mark.parametrize(
    "layout", ["{}", "Ice (and {})", "Stir in the {}.", "Stir.\n\nIt needs {} as well, I think."]
)
def test_known_ingredient_below_the_list_is_in_a_line_or_marked(name: str, layout: str):
    text = f"Harbour\n1 oz white rum\n1 oz gin\n1 orange\n{layout.format(name)}"
    assert name.lower() in visible(read_pasted(text)).lower()
