"""The menu and the order mix that all benchmarked systems use."""

import random
from dataclasses import replace

from bitebyte_e2e.api.bar import INGREDIENTS, PRODUCTS, IngredientPlan

PLENTY = "1000000000"
"""The largest allowed delivery, in the ingredient's unit, so that stock never runs out."""

BAR_INGREDIENTS: tuple[IngredientPlan, ...] = tuple(
    replace(plan, initial=PLENTY if plan.unit == "ml" else "10000000") for plan in INGREDIENTS
)
BAR_PRODUCTS = PRODUCTS
ORDERS = 251
"""The number of distinct orders in the mix. It is prime, so each customer orders all of them."""

OrderLines = list[tuple[str, int]]
"""Product name and quantity."""


def order_mix(seed: int) -> list[OrderLines]:
    """Returns random orders by product name, with one to three lines of mostly one drink each."""
    chance = random.Random(seed)
    names = [product.name for product in BAR_PRODUCTS]
    return [
        [
            (name, chance.choice((1, 1, 1, 2)))
            for name in chance.sample(names, chance.choice((1, 1, 2, 3)))
        ]
        for _ in range(ORDERS)
    ]
