"""A recipe line as it was written, before it is looked up at a bar."""

import msgspec

from bitebyte.domain.menu.product_details import LineStock


class DraftLine(msgspec.Struct, frozen=True, gc=False):
    """A recipe line from the editor, pasted text or a file. None in a field means that the source
    does not say, so that the saved line or the name decides."""

    ingredient: str
    amount: str
    """A number if there is a `unit`, or else free text such as `juice of half a lime`."""
    unit: str = ""
    is_optional: bool = False
    is_garnish: bool | None = False
    substitutes: tuple[str, ...] | None = ()
    kind: str | None = None
    """The kind of which any bottle will do. Empty means only the named bottle."""
    written: str | None = None
    """The line's words, where an export or the editor states them beside its ingredient."""
    text: str = ""
    """The free text that the line was split from, if any."""
    bare_name: str = ""
    """The ingredient without any remark."""
    full_name: str = ""
    """The ingredient with all its remarks."""
    brand: tuple[str, str] = ("", "")
    """A table's cells of the brand and the ingredient, which `ingredient` joins."""
    servings: int = 1
    """The number of drinks that the amount makes."""
    is_spare: bool = False
    """Whether the drink may be imported without this line, as another program's recipe may."""
    is_exact: bool = False
    """Whether `ingredient` comes from the bar itself, and so is not interpreted."""
    ingredient_id: str = ""
    """The editor may give the ingredient, and the first substitutes, by id."""
    substitute_ids: tuple[str, ...] = ()
    needs: LineStock | None = None
    """The stock that an export states for a line whose amount cannot be read."""
    row: int = 0
    path: str = ""
    """With `row`, the line's place in its file: the JSON pointer of its object."""

    @property
    def typed(self) -> str:
        """The amount with its unit."""
        return typed_text(self.amount, self.unit)

    @property
    def words(self) -> str:
        """The amount and the ingredient, either of which may say how a fruit is cut."""
        return f"{self.typed} {self.bare_name or self.ingredient}"


def typed_text(amount: str, unit: str) -> str:
    return f"{amount.strip()} {unit.strip()}".strip()
