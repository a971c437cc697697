"""Finds the amounts and known ingredients in a line that its recipe lacks."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from bitebyte.domain.kernel.limits import RECIPE_LINES_MAX
from bitebyte.files.menus.garnish_text import stems, without_garnish
from bitebyte.files.menus.recipe_foods import foods_in
from bitebyte.files.menus.recipe_lines import is_ice, is_never_stocked
from bitebyte.files.menus.text_lines import TextLine
from bitebyte.files.menus.text_list import FORMS
from bitebyte.files.menus.text_sentences import (
    CLAUSE_END,
    measured_in,
    split_comment,
    spread_amounts,
)
from bitebyte.files.menus.text_words import GARNISHES, GLASSES, Label, ends_with, is_tool, mentions
from bitebyte.measures.ingredient_text import split_ingredient
from bitebyte.measures.parser import is_same_amount
from bitebyte.measures.stated_amounts import amounts_in

_ADDRESS: Final = re.compile(r"(?:https?://|\]\()\S+")
_LINES_MAX: Final = 2 * RECIPE_LINES_MAX
"""A recipe's lines and garnishes. The limit keeps the time linear."""


class Listed:
    """The ingredients of one recipe, with their amounts as they were written."""

    def __init__(self, lines: Sequence[str], garnish: str = "") -> None:
        self._garnish = garnish
        self.lines = [*lines, *filter(None, garnish.split("; "))]

    def lacks_of(self, lines: Iterable[str]) -> list[str]:
        """Returns the lines whose ingredient is not listed under this or a similar name."""
        names = {x: split_ingredient(x).bare_name or split_ingredient(x).ingredient for x in lines}
        return [
            line
            for line, name in names.items()
            if stems(name) - FORMS and not (is_never_stocked(name) or is_tool(name))
            if next(self._amounts_of(name), None) is None
        ]

    def _amounts_of(self, name: str) -> Iterator[str]:
        """Yields the amount of each line that a name may mean. `Rum` may be the listed white rum,
        but `dark rum` is not, and `orange bitters` are not the listed orange."""
        said, foods = stems(name), foods_in(name)
        poured, core = [food.keys for food in foods if food.is_liquid], said - FORMS or said
        for line in map(split_ingredient, self.lines[:_LINES_MAX]):
            own = stems(line.full_name or line.ingredient)
            keys = [food.keys for food in foods_in(line.full_name or line.ingredient)]
            if poured and keys:
                is_same = any(a <= b or b <= a for a in poured for b in keys)
            else:
                is_same = core <= own or own <= core or any(a.keys & b for a in foods for b in keys)
            if said and own and (is_same or said <= own or core == own):
                yield line.amount

    def pours_in(self, step: str) -> list[str]:
        """Returns the further lines that a step measures, other than its garnishes."""
        lines = self.lacks_of(self._measured(without_garnish(step)))
        return [line for line in lines if line[0].isnumeric() or not ends_with(line, GARNISHES)]

    def named_in(self, sentence: str) -> list[str]:
        """Returns a sentence's further ingredients, with their amounts if it has them."""
        measured = self._measured(sentence)
        names = (food.text for food in foods_in(sentence))
        return self.lacks_of((*measured, *(x for x in names if not any(x in y for y in measured))))

    def _measured(self, text: str) -> list[str]:
        """Leaves out what only looks like an amount, such as `a bit lighter`."""
        lines = measured_in(text)
        return [x for x in lines if x[0].isnumeric() or not x.islower() or foods_in(x)]

    def lacks_in(
        self, lines: Sequence[TextLine], written: Mapping[int, str]
    ) -> dict[int, list[str]]:
        """Returns what to point at, by line number, unless the user has ignored the line. An amount
        counts wherever it stands, even if it was lost when its line was taken apart."""
        lacking, counts = defaultdict[int, list[str]](list), defaultdict[int, int](int)
        is_introduction = bool(self.lines)
        for line in lines:
            is_introduction &= "ingredient" not in {line.role, line.under}
            if not (line.is_stated and line.role == "ignored"):
                lacking[line.numbers[-1]] += self._lacks_in(line, is_introduction=is_introduction)
                counts[line.numbers[-1]] += _count(line.text)
        for number, count in counts.items():
            if _count(text := _ADDRESS.sub("", written[number])) > count:
                lacking[number] += self._amounts_in(text)
        return lacking

    def _lacks_in(self, line: TextLine, *, is_introduction: bool) -> list[str]:
        """A food without an amount does not count in an introduction or a note."""
        text, names = line.text, []
        is_aside = line.under in {"other", "preparation", "elsewhere"} or line.level or line.label
        if line.role == "ingredient" and line.look != "step":
            head = split_comment(text)[0]
            names, kept = self.lacks_of([head]) or self._unlisted_in(head), split_ingredient(head)
            is_whole = _count(head) <= _count(f"{kept.amount} {kept.full_name or kept.ingredient}")
            text = text.removeprefix(head) if is_whole and head in (*names, *self.lines) else text
        elif line.role in {"ignored", "step"} and line.look == "measured":
            names = self.lacks_of([text])
        elif line.role in {"step", "ingredient"} and line.under != "preparation":
            names = self._unlisted_in(without_garnish(text))
        elif line.role == "ignored" and line.look != "other" and not (is_aside or is_introduction):
            names = self._unlisted_in(text)
        amounts = list(self._amounts_in(text, line.label))
        names = [x for x in names if not any(x in amount for amount in amounts)]
        return [*(x for x in amounts if not any(x in name for name in names)), *names]

    def _unlisted_in(self, text: str) -> list[str]:
        return self.lacks_of(food.text for food in foods_in(text))

    def _amounts_in(self, text: str, label: Label | None = None) -> Iterator[str]:
        """Yields each amount unless a line has as much of the same ingredient."""
        for found in amounts_in(spread_amounts(text)):
            after = CLAUSE_END.split(re.split(r"[()]", found.after)[0], maxsplit=1)[0].rstrip()
            before = CLAUSE_END.split(found.before.rstrip(" (,:\uff1a"))[-1]
            name = split_ingredient(f"1 oz {after}").bare_name if stems(after) else before
            is_size = label in {"glass", "servings"} and not stems(name)
            is_other = is_size or is_ice(name) or is_tool(name) or mentions(name, GLASSES)
            is_food = (stems(after) or found.is_pour) and foods_in(name)
            own = self._amounts_of(name)
            is_listed = any(not found.is_counted or is_same_amount(found.amount, x) for x in own)
            is_listed |= f" {found.amount}{after}" in f" {self._garnish}"
            if (is_food or (found.is_pour and not is_other)) and not is_listed:
                yield found.amount + after


def _count(text: str) -> int:
    return sum(found.is_counted for found in amounts_in(text))
