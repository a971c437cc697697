"""The meaning of each word that a guest may type into the menu's search, in any of five languages.

The lists are model-labelled. The site leaves a query with a word of avoidance to the node, so
`search-here.ts` must recognise those that can also occur in a drink's texts.
"""

import enum
import functools
import re
from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

from bitebyte.classics.foods import food_lists
from bitebyte.classics.vocabulary import Words, cached, name_words
from bitebyte.read_models.alcohol_free_sections import is_promise
from bitebyte.read_models.search_exclusions import (
    ALCOHOL,
    ALLERGEN_NAMES,
    NEGATIONS_AFTER,
    NEGATIONS_BEFORE,
)
from bitebyte.read_models.search_index import fold_for_search, is_within, search_words
from bitebyte.read_models.search_synonyms import OTHER_LANGUAGE


class Role(enum.Enum):
    NO = "avoids what follows"
    FREE = "avoids what precedes"
    ALLERGY = "avoids everything around it"
    WITH = "asks for what follows"
    BUT = "ends an avoidance"
    AND = "continues a list"
    OR = "continues a list, or offers a choice"
    COMMA = "may continue a list"
    FILLER = "means nothing"
    DRINK = "means nothing, unless it is all that is negated"
    SOBER = "avoids alcohol"
    VEGAN = "is a claim that only the bar can make"
    ALCOHOL = "names alcohol"
    FOOD = "names an allergen"
    OTHER = "is a search term"


class Token(NamedTuple):
    """A word or a phrase, folded."""

    role: Role
    text: str
    allergens: tuple[str, ...] = ()
    may_be_food: bool = False
    """Whether a search term is a known food, or resembles an allergen's name."""
    may_be_allergen: bool = False
    """Whether it is the latter."""


_ROLES: Final = {
    Role.NO: """never, nothing, none, cannot, cant, dont, wont, avoid, avoiding, except,
        excluding, exclude, minus, skip, hold, hate, dislike, w o, free from, free of, nicht,
        nichts, nie, keinerlei, keiner, keines, keinem, außer, meide, meiden, vermeide,
        vermeiden, frei von, ni, nada, nunca, ningún, ninguna, evitar, evito, excepto, cero,
        libre de, libres de, pas, rien, jamais, aucun, aucune, éviter, évite, sauf, exempt de,
        不, 没, 没有, 别, 免, 忌, 戒, 去, 去掉, 勿, 零, 避免, 不能, 不可以, 除了,
        all but, can t, don t, menos""",
    Role.FREE: "freien, freiem, safe, friendly",
    Role.ALLERGY: """sensitive, sensitivity, reaction, react, anaphylaxis, anaphylactic,
        problem, problems, sick, vertrage, verträgt, verboten, sensible, sensibilidad,
        sensibilité, prohibido, interdit, 过敏, 過敏, 不耐受, 不耐, 敏感, 忌口""",
    Role.WITH: "with, mit, con, avec, 加, 要, 含",
    Role.BUT: "but, aber, pero, mais, 但, 但是",
    Role.AND: "and, nor, n, und, noch, weder, y, e, et, 和, 与, 及, 跟",
    Role.OR: "or, oder, o, u, ou, 或, 或者",
    Role.FILLER: """i, im, m, am, s, is, are, ca, can, do, does, have, has, got, a, an, the, to,
        of, for, from, in, it, that, my, me, we, any, anything, something, what, which, please,
        also, too, very, severe, severely, want, like, eat, drinks, cocktail, cocktails,
        contain, contains, containing, products, options, disease, ich, bin, habe, hab, ein,
        eine, einen, gegen, auf, darf, kann, mag, will, möchte, bitte, etwas, was, für, von,
        auch, essen, getränk, getränke, yo, tengo, puedo, quiero, comer,
        al, la, el, los, las, de, del, un, una, algo, que, para, por favor, bebida, bebidas,
        cóctel, cócteles, je, j, ai, suis, ne, peux, veux, mange, manger, supporte,
        au, aux, le, les, l, d, du, des, une, pour, svp, boisson, boissons, produits, 我, 对,
        的, 了, 有, 吃, 请, 都, 也, 想, 放, 类, 制品, 饮料, 饮品, 鸡尾酒, 生, 谢谢, 今天,
        儿子, 女儿, 孩子, at all, raw, thanks,
        thank you, must, should, make, makes, some, everything, today,
        tonight, son, daughter, child, kid, wife, husband, friend, roh, rohe, rohes, danke, muss,
        ist, hat, alles, heute, mein, meine, sohn, tochter, kind, lleve, lleven, tenga, tengan,
        contenga, crudo, gracias, todo, hoy, estoy, es, mi, hijo, hija, cru, crus, merci, tout,
        est, mon, ma, fils, fille, quelque chose, so, zu, sehr, allzu, muy, tan, demasiado, trop,
        très, 太, 很, fine, ok, okay""",
    Role.DRINK: """drink, drinking, trinke, trinken, bebo, beber, tomo, tomar, bois, boire, 喝""",
    Role.SOBER: """driving, driver, drive, pregnant, breastfeeding, sober, teetotal, teetotaler,
        zero proof, fahre, fahren, fahrer, fahrerin, autofahrer, schwanger, nüchtern, conduzco,
        conducir, conduciendo, manejo, manejar, manejando, embarazada, sobrio, sobria, abstemio,
        abstemia, conduis, conduire, enceinte, 开车, 怀孕, 孕妇, 儿童, 小孩, 软饮料""",
    Role.VEGAN: "vegan, vegane, veganer, veganes, veganerin, vegano, vegana, végétalien, 纯素",
    Role.ALCOHOL: f"{ALLERGEN_NAMES[ALCOHOL]}, alcoolisé, alcohólico, alkoholisch, alk, alc",
}
_MORE_NAMES: Final = {
    ("crustaceans", "molluscs"): "shellfish, Schalentiere, Meeresfrüchte, marisco, fruits de mer",
    ("crustaceans", "fish", "molluscs"): "seafood, 海鲜",
    ("eggs",): "Eiern, Hühnerei",
    ("gluten",): "rye flour, Roggen, Gerste, Dinkel, Hafer, cebada, avena, orge, avoine, 面筋",
    ("milk",): "crème, casein, laitier, 乳",
    ("molluscs",): "Muscheln, 贝类",
    ("nuts",): "Nüssen, Nuesse, fruits secs",
    ("peanuts",): "groundnut, Erdnüssen, Erdnuesse, cacahuate",
    ("soybeans",): "黄豆",
    ("sulphites",): "sulphur, sulfur, Schwefel, soufre",
}
"""Names that are too vague to read in a method, but clear enough from a guest who avoids them."""
_ALLERGEN_KINDS: Final = frozenset({"Cream", "Orgeat"})
"""Other kinds only may have their allergens: whoever avoids tomato juice has not named celery."""
_ANIMAL_ALLERGENS: Final = ("crustaceans", "eggs", "fish", "milk", "molluscs")

_ALLERGY: Final = re.compile(r"(?:al+erg|intol+eran|unvertraglich|unvertraeglich|empfindlich)\w*")
_COELIAC: Final = re.compile(r"(?:c[oœ]?e?lia[ckq]|zoe?liak)\w*|乳糜泻")
_SHORT_FORMS: Final = {
    re.compile(r"\b(?:mocktails?|nonalcoholic)\b"): "alcohol free",
    re.compile(r"\bgf\b"): "gluten free",
    re.compile(r"\bg ?(?:[&+n]|and) ?ts?\b"): "gin tonic",
}
_ZERO_PERCENT: Final = re.compile(r"(?<![\w.,])0(?:[.,]0(?!\d) ?%?| ?%)(?: ?(?:abv|vol)\b)?")
_MINUS: Final = re.compile(r"(?<!\S)-(?!fre)(?=[^\W\d])")
_CONTRACTION: Final = re.compile(r"n['\u2019\u00b4`]t\b")
_SOY_AS_VERB: Final = re.compile(
    r"\bsoy (?=(?:muy )?(?:alergic[oa]|intolerante|celiac[oa]|vegan[oa]))"
)
_AND_SIGNS: Final = re.compile(r"(?<!\bw)/|[&+\u3001]")
_GLUED: Final = re.compile(r"(\w{2,}?)(free|frei(?:e[mnrs]?)?|less|los)")
_HALF_TYPED: Final = {"free": Role.FREE, "frei": Role.FREE} | dict.fromkeys(
    ("allergy", "allergic", "allergie", "alergia", "intolerant", "unvertraglich"), Role.ALLERGY
)

_PHRASE_WORDS_MAX: Final = 5
_GUESS_LENGTH_MIN: Final = 3
_PART_LENGTH_MIN: Final = 4

_stem: Final = cached(name_words)


def read_tokens(query: str, is_menu_word: Callable[[str], bool]) -> list[Token]:
    """Splits a query into tokens. A word is taken for a typo or as half typed only if neither the
    menu nor the library has it."""
    text = _SOY_AS_VERB.sub("", _CONTRACTION.sub(" not", fold_for_search(query)))
    for short_form, meaning in _SHORT_FORMS.items():
        text = short_form.sub(meaning, text)
    text = _COELIAC.sub(" gluten allergy ", text)
    text = _MINUS.sub("no ", _ZERO_PERCENT.sub(" zero proof ", text))
    text = _AND_SIGNS.sub(" and ", _ALLERGY.sub(" allergy ", text))
    words = [word for part in re.split(r"[,;]", text) for word in (",", *search_words(part))][1:]
    tokens, at = list[Token](), 0
    while at < len(words):
        token, length = _longest(words[at : at + _PHRASE_WORDS_MAX])
        at += length
        if token is None:
            word = words[at - 1]
            tokens += _guessed(word, is_on_menu=is_menu_word(word), is_last=at == len(words))
        elif token.role is Role.NO and at < len(words) and words[at].isdigit():
            tokens.append(Token(Role.OTHER, token.text))  # Corpse Reviver No. 2
        else:
            tokens.append(token)
    return _with_promises(tokens)


def is_alcoholic_drink(token: Token) -> bool:
    """Returns whether a search term is a spirit, a wine or a beer, by its kind or its brand."""
    food = food_lists().foods.get(_stems(token.text.split()))
    return food is not None and food.has_alcohol


def _with_promises(tokens: Sequence[Token]) -> list[Token]:
    """Reads a search term as alcohol-free if it promises that in a section's name: "for kids", or
    with the next word, "soft drinks". `_guessed` has decided about "virgin"."""
    read, rest = list[Token](), list(tokens)
    while rest:
        texts = [token.text.replace(" ", "") for token in rest[:2]]
        length = next((n for n in (1, 2) if is_promise("".join(texts[:n]))), 0)
        is_negated = bool(read) and read[-1].role is Role.NO
        if length and rest[0].role is Role.OTHER and texts[0] != "virgin" and not is_negated:
            rest[:length] = [Token(Role.SOBER, " ".join(texts[:length]))]
        read.append(rest.pop(0))
    return read


def _longest(words: Sequence[str]) -> tuple[Token | None, int]:
    """Returns the longest known phrase that the words begin with, and its length."""
    for length in range(len(words), 0, -1):
        phrase = tuple(words[:length])
        text = " ".join(phrase)
        if role := _roles().get(phrase):
            return Token(role, text, _ANIMAL_ALLERGENS if role is Role.VEGAN else ()), length
        if "," not in phrase and (found := _foods().get(_stems(phrase))) is not None:
            if not found:
                return Token(Role.OTHER, text, may_be_food=True), length
            # "Soy milk allergy" may be a list without its comma.
            parts = (one for word in phrase for one in _own_names().get(_stem(word), ()))
            return Token(Role.FOOD, text, tuple(dict.fromkeys((*found, *parts)))), length
    return None, 1


@cached
def _guessed(word: str, *, is_on_menu: bool, is_last: bool) -> tuple[Token, ...]:
    """Reads a word that no list has: a compound, a typo, or the start of a word."""
    if word in OTHER_LANGUAGE or len(word) < 2:
        return (Token(Role.OTHER, word),)
    if word == "virgin" and not is_on_menu:
        return (Token(Role.SOBER, word),)
    if glued := _GLUED.fullmatch(word):
        stem = _longest([glued[1]])[0] or _guessed(glued[1], is_on_menu=False, is_last=False)[0]
        if stem.role in {Role.FOOD, Role.ALCOHOL} or glued[2].startswith("fre"):
            return stem, Token(Role.FREE, glued[2])
    stem = "".join(_stem(word))
    found = [
        of
        for name, of in _single_names()
        # One letter is no part of a compound: "Soberano" has no "Obers".
        if len(name) >= _PART_LENGTH_MIN and (stem.startswith(name) or name in stem[2:])
    ]
    if not is_on_menu:
        if tokens := _misspelled_avoidance(word, is_last=is_last):
            return tokens
        if len(word) >= _GUESS_LENGTH_MIN:
            found += (
                of
                for name, of in _single_names()
                if (is_last and name.startswith(stem))
                or (stem[:1] == name[0] and (_is_typo(stem, name) or _is_typo(word, f"{name}s")))
            )
    allergens = tuple(sorted({one for of in found for one in of}))
    if allergens:
        return (Token(Role.FOOD, word, allergens),)
    is_similar = not is_on_menu and _resembles_allergen(word)
    return (Token(Role.OTHER, word, may_be_food=is_similar, may_be_allergen=is_similar),)


def _resembles_allergen(word: str) -> bool:
    """Allows for a typo, for an ending that the typo has kept from being removed, and for the first
    part of a compound."""
    starts = (word, word[:-1], word[:-2])
    ends = tuple(word[at:] for at in range(2, len(word) - _PART_LENGTH_MIN + 1))
    return any(
        _is_typo(part, name)
        for name, _ in _single_names()
        for part in (starts + ends if len(name) > _PART_LENGTH_MIN else starts)
    )


def _misspelled_avoidance(word: str, *, is_last: bool) -> tuple[Token, ...]:
    """Reads "witout", "allegry", "nonuts", and the unfinished "nut fr" and "glutenfr"."""
    for name, role in (*_HALF_TYPED.items(), ("without", Role.NO), ("ohne", Role.NO)):
        if _is_typo(word, name) or (is_last and role is not Role.NO and name.startswith(word)):
            return (Token(role, word),)
    for at in range(2, len(word)):
        first, second = _longest([word[:at]])[0], _longest([word[at:]])[0]
        if first and second and (first.role, second.role) == (Role.NO, Role.FOOD):
            return first, second
        if first and first.role is Role.FOOD:
            for name, role in _HALF_TYPED.items():
                if _is_typo(word[at:], name) or (is_last and name.startswith(word[at:])):
                    return first, Token(role, word[at:])
    return ()


def _is_typo(word: str, name: str) -> bool:
    return (
        max(len(word), len(name)) >= _PART_LENGTH_MIN
        and abs(len(word) - len(name)) <= 1
        and len(set(word) ^ set(name)) <= 2
        and is_within(word, name, 1)
    )


def _stems(words: Sequence[str]) -> Words:
    return tuple(part for word in words for part in _stem(word))


@functools.cache
def _roles() -> dict[Words, Role]:
    listed = {
        tuple(search_words(text)): role
        for role, texts in _ROLES.items()
        for text in texts.split(",")
    }
    return (
        listed
        | dict.fromkeys(NEGATIONS_BEFORE, Role.NO)
        | {(word,): Role.FREE for word in NEGATIONS_AFTER}
        | {("allergy",): Role.ALLERGY, (",",): Role.COMMA}
    )


@functools.cache
def _own_names() -> dict[Words, tuple[str, ...]]:
    return {
        name_words(name): (allergen,)
        for allergen, names in ALLERGEN_NAMES.items()
        if allergen != ALCOHOL
        for name in names.split(",")
    }


@functools.cache
def _foods() -> dict[Words, tuple[str, ...]]:
    """Maps each food to the allergens that it names, which are none for most."""
    named = {
        words: food.allergens
        for words, food in food_lists().foods.items()
        if food.allergens
        and not food.has_alcohol
        and (words in food_lists().listed or not _ALLERGEN_KINDS.isdisjoint(food.keys))
    }
    named |= {name_words(x): of for of, names in _MORE_NAMES.items() for x in names.split(",")}
    parts = [(" ".join(words), set(of)) for words, of in named.items()]

    def has_part(name: str, allergens: tuple[str, ...]) -> bool:
        return any(part in name and not of.isdisjoint(allergens) for part, of in parts)

    # Hazelnut liqueur is left to be read by its parts. Coconut milk is not, as it has no milk.
    return {
        words: ()
        for words, food in food_lists().foods.items()
        if not food.allergens or not has_part(" ".join(words), food.allergens)
    } | named


@functools.cache
def _single_names() -> list[tuple[str, tuple[str, ...]]]:
    return [(words[0], of) for words, of in _foods().items() if of and len(words) == 1]


def prepare_query_words() -> None:
    """Builds the tables, which takes too long for the event loop."""
    _single_names()
    _roles()
