"""Tests that a bottle's ABV is an estimate until the host, its name or a file states it."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from random import Random
from typing import Any

import pytest
from api_scene import Http, new_number
from home_bar import LATEST, LISTED, Home, new_bar

from bitebyte.classics.library import library

KINDS = {"Rittenhouse Rye": "Rye whiskey", "Tanqueray": "Gin", "Vodka": "Vodka"}
Strength = tuple[int | None, bool]
"""An ABV in permille, and whether it is an estimate."""


def strength_in(answer: Any) -> Strength:
    return answer["abv_permille"], answer.get("abv_is_estimate", False)


async def declare(home: Home, name: str, **body: Any) -> None:
    path = f"/ingredients/{(await home.by_name('ingredients'))[name]['id']}/contents"
    saved = await home.owner.send("PUT", path, {"allergens": [], **body}, headers={"If-Match": "*"})
    assert saved.status_code == 200, saved.text


async def import_file(home: Home, content: bytes) -> None:
    preview = await home.owner.post(f"{home.path}/menu-imports", content=content)
    assert preview["errors"] == []
    await home.owner.post(f"{home.path}/menu-imports/{preview['id']}/commit", status=200)


async def export(home: Home, file_format: str) -> bytes:
    params = {"format": file_format, "scope": "catalogue", **LATEST}
    return (await home.owner.send("GET", f"{home.path}/menu-export", params=params)).content


async def strengths(home: Home) -> dict[str, Strength]:
    return {name: strength_in(row) for name, row in (await home.by_name("ingredients")).items()}


async def label_on_menu(home: Home, drink_id: str) -> Strength:
    sections = (await home.owner.get(f"{home.path}/menu", params=LATEST))["sections"]
    drinks = {drink["id"]: drink for section in sections for drink in section["products"]}
    return strength_in(drinks[drink_id])


@dataclass
class Bottle:
    """One bottle that a recipe has named, with the strength that it should have."""

    home: Home
    random: Random
    name: str
    expected: Strength = (None, False)
    story: list[str] = field(default_factory=list[str])

    @property
    def usual(self) -> int:
        return library().kinds[KINDS[self.name]].abv_permille

    def _figure(self) -> int:
        """Half of the bottles have just the usual strength."""
        return self.random.choice((self.usual, self.usual + 50))

    def _estimate(self) -> None:
        if self.expected[0] is None:
            self.expected = (self.usual, True)

    async def _paste(self, text: str, fields: tuple[str, ...], key: str = "") -> None:
        path = f"{self.home.path}/shelf/lists"
        read = await self.home.owner.post(path, content=text.encode(), params=LATEST, status=200)
        await self.home.add(*({x: row[x] for x in fields} for row in read["bottles"]), key=key)

    async def buy(self) -> None:
        await self.home.add({"name": self.name})
        self._estimate()

    async def list_name(self) -> None:
        """An older client sends the preview's figure back without its mark."""
        await self._paste(self.name, self.random.choice((LISTED, (*LISTED, "abv_is_estimate"))))
        self._estimate()

    async def list_strength(self) -> None:
        # A stronger plain `Vodka` would be another bottle.
        figure = self.usual if self.name == "Vodka" else self._figure()
        key, is_undone = str(new_number()), self.random.random() < 0.5
        await self._paste(f"{self.name}, {figure / 10}%", (*LISTED, "abv_is_estimate"), key)
        if is_undone:
            await self.home.undo(key)
        elif self.expected[0] is None or self.expected[1]:
            self.expected = (figure, False)

    async def resave(self) -> None:
        await declare(self.home, self.name, abv_permille=self.expected[0], allergens=None)

    async def confirm_allergens(self) -> None:
        """Answers as the To check list does."""
        if (asked := (await self.home.undeclared()).get(self.name)) is None:
            return
        abv, mark = asked["abv_permille"], asked["abv_is_estimate"]
        await declare(self.home, self.name, abv_permille=abv, abv_is_estimate=mark)
        self._estimate()

    async def enter(self) -> None:
        figure = self._figure()
        mark = {"abv_is_estimate": False} if figure == self.expected[0] else {}
        await declare(self.home, self.name, abv_permille=figure, **mark)
        self.expected = (figure, False)

    async def reimport(self) -> None:
        await import_file(self.home, await export(self.home, self.random.choice(("json", "csv"))))

    async def import_strength(self) -> None:
        figure, about = self._figure(), self.random.choice(("", "about "))
        header = "product,price,ingredient,amount,contents_of,contents_abv"
        rows = f"Neat,0,{self.name},4 cl,,\n,,,,{self.name},{about}{figure / 10}"
        await import_file(self.home, f"{header}\n{rows}\n".encode())
        if not about or self.expected[0] is None or self.expected[1]:
            self.expected = (figure, bool(about))


STEPS: tuple[Callable[[Bottle], Awaitable[None]], ...] = (
    *(Bottle.buy, Bottle.list_name, Bottle.list_strength, Bottle.resave),
    *(Bottle.confirm_allergens, Bottle.enter, Bottle.reimport, Bottle.import_strength),
)


@pytest.mark.parametrize("seed", range(12))
async def test_strength_is_an_estimate_until_somebody_states_it(owner: Http, seed: int) -> None:
    random, home = Random(seed), await new_bar(owner)
    bottle = Bottle(home, random, random.choice(list(KINDS)))
    if random.random() < 0.5:
        await bottle.list_name()
    drink_id = await home.drink("4 cl", bottle.name)
    for step in random.sample(STEPS, 6):
        bottle.story.append(step.__name__)
        await step(bottle)
        assert (await strengths(home))[bottle.name] == bottle.expected, bottle.story
        assert await label_on_menu(home, drink_id) == bottle.expected, bottle.story


async def test_new_bottle_has_its_own_strength_only_if_one_is_given(owner: Http) -> None:
    home = await new_bar(owner)
    await home.paste("Probitas\nRittenhouse Rye\nAperol 12%\nWild Turkey 101 proof\ntonic")
    typed = {"name": "Vodka", "abv_permille": 400, "abv_is_estimate": False}
    await home.add({"kind": "Cognac"}, typed)
    await home.select("Mezcal")
    found = await strengths(home)
    estimated = {name for name, (_, is_estimate) in found.items() if is_estimate}
    assert estimated == {"Probitas", "Rittenhouse Rye", "Cognac", "Mezcal"}, found


@pytest.mark.parametrize(
    ("own", "merged"), [(375, (400, True)), (400, (400, False)), (500, (500, False))]
)
async def test_merge_keeps_the_higher_strength_with_its_mark(
    owner: Http, own: int, merged: Strength
) -> None:
    home = await new_bar(owner)
    await home.add({"name": "Smirnoff"}, {"name": "Absolut"})
    await declare(home, "Absolut", abv_permille=own, abv_is_estimate=False)
    rows = await home.by_name("ingredients")
    path, body = f"/ingredients/{rows['Smirnoff']['id']}/merge", {"into_id": rows["Absolut"]["id"]}
    kept = await owner.post(path, body, headers={"If-Match": "*"}, status=200)
    assert strength_in(kept) == merged


async def test_served_drink_stays_an_estimate_and_a_stated_drink_is_none(owner: Http) -> None:
    home = await new_bar(owner)
    await home.add({"name": "Rittenhouse Rye"})
    served_id, stated_id = [await home.drink("4 cl", "Rittenhouse Rye") for _ in range(2)]
    await owner.send("PATCH", f"/products/{stated_id}", {"abv_permille": 300})
    assert await label_on_menu(home, stated_id) == (300, False)
    await home.pour(served_id)
    await declare(home, "Rittenhouse Rye", abv_permille=380)
    (order,) = (await owner.get(f"{home.path}/orders", params=LATEST))["items"]
    assert strength_in(order["lines"][0]["label"]) == (450, True)
