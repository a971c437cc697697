"""Token access and measure lookup for the grammar."""

from bitebyte.measures.known_measures import MEASURES, WORDS_MAX, Measure, Unsized
from bitebyte.measures.numbers import ARTICLES, starts_number
from bitebyte.measures.tokens import Token
from bitebyte.measures.words import SUMS


class Phrase:
    """A read-only token sequence. Positions past the end read as "", which simplifies lookahead."""

    def __init__(self, tokens: list[Token]) -> None:
        self.tokens = tokens

    def text(self, position: int) -> str:
        return self.tokens[position].text if position < len(self.tokens) else ""

    def kind(self, position: int) -> str:
        return self.tokens[position].kind if position < len(self.tokens) else ""

    def first_number(self) -> int | None:
        """Returns the position of the first number. An article counts only if there is no other."""
        positions = range(len(self.tokens))
        for position in positions:
            if starts_number(self.tokens[position]) and not self._is_article(position):
                one = self._one_and(position)
                return position if one is None else one
        for position in positions:
            if self._is_article(position) and position + 1 < len(self.tokens):
                found, end = self.look_up(position)
                if found is None or end == position + 1:
                    return position
        return None

    def _one_and(self, part: int) -> int | None:
        """Finds the article that the number at `part` is added to, as in `an ounce and a half`."""
        joint = part - 1 - (part > 0 and self._is_article(part - 1))
        if joint < 2 or self.text(joint) not in SUMS:
            return None
        for position in range(joint - 1):
            if self._is_article(position) and self.look_up(position + 1, joint)[1] == joint:
                return position
        return None

    def _is_article(self, position: int) -> bool:
        return self.tokens[position].text in ARTICLES and self.tokens[position].text != "one"

    def look_up(self, start: int, end: int | None = None) -> tuple[Measure | Unsized | None, int]:
        """Returns the longest measure that starts exactly at `start`, and the position after it."""
        spelled: list[str] = []
        found: tuple[Measure | Unsized | None, int] = (None, start)
        position = start
        limit = len(self.tokens) if end is None else end
        while position < limit and len(spelled) < WORDS_MAX:
            token = self.tokens[position]
            position += 1
            if token.kind == "sign" and token.text in ".-" and spelled:
                continue
            if token.kind != "word":
                break
            spelled.append(token.text)
            measure = MEASURES.get(" ".join(spelled))
            if measure is not None:
                found = (measure, position)
        return found
