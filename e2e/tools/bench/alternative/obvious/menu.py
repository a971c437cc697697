"""The obvious alternative's menu: two statements, and pydantic for the answer.

It says less of a drink than BiteByte's does (no hours, allergens, translations or picture), has no
ETag and is not compressed: all of that spares it work.
"""

import uuid
from itertools import groupby
from typing import Any

from pydantic import BaseModel

from bench.alternative.obvious import statements
from bench.alternative.served import Refusal


class ProductAnswer(BaseModel):
    """A drink, and how many of it the stock still gives."""

    id: uuid.UUID
    name: str
    description: str
    price_minor: int
    available: bool
    servings_left: int | None
    ingredients: list[str]


class SectionAnswer(BaseModel):
    """Drinks under one heading."""

    name: str
    products: list[ProductAnswer]


class MenuAnswer(BaseModel):
    """What can be ordered."""

    bar_id: uuid.UUID
    currency: str
    sections: list[SectionAnswer]


async def read_menu(connection: Any, bar_id: uuid.UUID) -> MenuAnswer:
    """The menu as the stock is now."""
    bar = await connection.fetchrow(statements.BAR, bar_id)
    if bar is None:
        raise Refusal(404, "bar_not_found")
    products = await connection.fetch(statements.MENU, bar_id)
    sections = [
        SectionAnswer(
            name=name,
            products=[ProductAnswer(**row, available=row["servings_left"] != 0) for row in rows],
        )
        for name, rows in groupby(products, lambda row: row["section"])
    ]
    return MenuAnswer(bar_id=bar_id, currency=bar["currency"], sections=sections)
