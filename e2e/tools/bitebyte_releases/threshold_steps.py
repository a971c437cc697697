"""The scenario steps that let low-stock thresholds follow the pours."""

from collections.abc import Awaitable, Callable
from typing import Any


async def follow_the_pours(ask: Callable[..., Awaitable[Any]], bar: str) -> None:
    """Leaves automatic thresholds from a form and an import, one of them after it was fixed."""
    new = {"name": "Cider", "unit": "ml"}
    cider_id = (await ask("POST", f"{bar}/ingredients", new))["id"]
    drink = {"name": "Snakebite", "price": "6", "recipe": ["284 ml Cider", "284 ml Lager"]}
    uploaded = await ask("POST", f"{bar}/menu-imports", drink)
    await ask("POST", f"{bar}/menu-imports/{uploaded['id']}/commit")
    for source in ("owner", "automatic"):
        await ask("PATCH", f"/api/v1/ingredients/{cider_id}", {"threshold_source": source})
