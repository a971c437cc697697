"""Choices on a drink change its price and its recipe, and the stock goes by that."""

from typing import Any

import msgspec
import pytest
from bar_scene import BarScene, takes

from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu.choice_commands import SetChoices
from bitebyte.domain.menu.choices import Choice
from bitebyte.domain.menu.import_commands import CommitMenuImport, CreateMenuImport
from bitebyte.domain.menu.price_commands import AddToClub, RemoveFromClub, SetPriceRules
from bitebyte.domain.menu.prices import PriceRule
from bitebyte.domain.menu.product_commands import UpdateProduct
from bitebyte.domain.menu.product_details import DAY_MINUTES, WeeklyHours
from bitebyte.domain.orders.order import Order
from bitebyte.files.menus.choices_text import read_choices
from bitebyte.files.menus.json_menu import parse_json


def option(name: str, price: str = "", **change: Any) -> dict[str, Any]:
    return {"name": name, "price": price, "changes": [change] if change else []}


SPIRITS = [
    option("Gin") | {"default": True},
    option("Rum", "+1", kind="replace", ingredient="Gin", replacement="rum"),
    option("Virgin", "-4", kind="remove", ingredient="Gin"),
]
EXTRAS = [
    option("Double", "3", kind="scale", ingredient="Gin", percent=200),
    option("Soda", "0.50", kind="add", ingredient="Soda", amount="2 cl") | {"default": True},
]
GROUPS = [
    {"name": "Spirit", "min": 1, "options": SPIRITS},
    {"name": "Extras", "max": 2, "options": EXTRAS},
]


class Fizz(BarScene):
    """50 ml of gin for 9.00, with `GROUPS`."""

    def __init__(self) -> None:
        super().__init__()
        self.gin, self.rum = self.ingredient("Gin", "1000"), self.ingredient("Rum", "150")
        self.soda = self.ingredient("Soda", "1000")
        self.ingredient("Lime", unit="piece")
        self.fizz = self.product(takes(self.gin, "50"), name="Fizz")
        self.accepted(self.offering(GROUPS))

    def offering(self, groups: Any, **fields: Any) -> SetChoices:
        return self.command(
            SetChoices, product_id=self.fizz, groups=read_choices(groups, "EUR", {}), **fields
        )

    def asking(self, *lines: dict[str, list[str]], most: int | None = None, **fields: Any) -> Any:
        plain = self.place_command(*[(self.fizz, 1)] * len(lines), **fields)
        choices = tuple(
            tuple(Choice(group, tuple(line[group])) for group in line) for line in lines
        )
        return msgspec.structs.replace(plain, choices=choices, total_minor_max=most)

    def gets(self, *lines: dict[str, list[str]], **fields: Any) -> Order:
        return self.accepted(self.asking(*lines, **fields)).answer

    def rule(self, *rules: PriceRule) -> None:
        self.accepted(self.command(SetPriceRules, bar_id=self.bar_id, rules=rules))

    def reserved(self) -> list[int]:
        return [self.stock(one)[1] for one in (self.gin, self.rum, self.soda)]


DOUBLE_RUM = {"Spirit": ["Rum"], "Extras": ["Double"]}
SUNDAY_NIGHT = PriceRule("Late", "percent_off", 50, hours=(WeeklyHours((6,), 23 * 60, 60),))


def test_who_says_nothing_gets_the_defaults() -> None:
    bar = Fizz()
    (line,) = bar.order((bar.fizz, 2)).lines
    assert (line.full_name, line.total_minor, bar.reserved()) == ("Fizz", 1900, [100, 0, 40])


def test_a_double_of_another_spirit_takes_twice_of_that_and_nothing_of_the_first() -> None:
    bar = Fizz()
    (line,) = bar.gets(DOUBLE_RUM).lines
    assert (line.full_name, line.unit_price_minor) == (
        "Fizz (Spirit: Rum; Extras: Double, -Soda)",
        1300,
    )
    assert bar.reserved() == [0, 100, 0]


def test_lines_that_choose_the_same_bottle_need_enough_for_both() -> None:
    bar = Fizz()
    (short,) = bar.refused(bar.asking(DOUBLE_RUM, DOUBLE_RUM)).shortages
    assert (short.name, bar.reserved()) == ("Rum", [0, 0, 0])


def test_an_order_keeps_its_choices_when_the_menu_changes_and_when_it_is_repeated() -> None:
    bar = Fizz()
    order = bar.gets(DOUBLE_RUM, key="once")
    bar.accepted(bar.offering([]))
    assert bar.gets(DOUBLE_RUM, key="once") == order
    assert bar.move(order.id, "accepted", "preparing", "ready").lines == order.lines
    assert bar.stock(bar.rum) == (50, 0)


@pytest.mark.parametrize(
    ("wanted", "pointer", "says"),
    [
        ({"Ice": []}, "/0/group", "`Spirit`, `Extras`"),
        ({"Spirit": ["Rum"], "spirit": ["Gin"]}, "/1/group", "each once"),
        ({"Spirit": ["Port"]}, "/0/options", "1 of `Gin`, `Rum`, `Virgin`"),
        ({"Spirit": ["Gin", "Rum"]}, "/0/options", "must have 1 of"),
        ({"Extras": ["Soda", "soda"]}, "/0/options", "0 to 2"),
        ({"Spirit": []}, "", "for `Spirit`"),
        ({"Spirit": ["Virgin"], "Extras": ["Double"]}, "", "go together"),
    ],
)
def test_what_cannot_be_chosen_is_refused_with_what_can(
    wanted: Any, pointer: str, says: str
) -> None:
    bar = Fizz()
    (error,) = bar.refused(bar.asking({}, wanted)).errors
    assert error.pointer == f"/lines/1/choices{pointer}"
    assert says in error.message


def test_nobody_gets_rum_as_virgin_because_the_recipe_was_changed() -> None:
    bar = Fizz()
    bar.accepted(bar.command(UpdateProduct, product_id=bar.fizz, recipe=(takes(bar.rum, "50"),)))
    assert bar.refused(bar.asking({"Spirit": ["Virgin"]})).code == "choice_not_available"


@pytest.mark.parametrize(
    ("change", "field", "allowed"),
    [
        ({"kind": "add", "ingredient": "Gin"}, "amount", "is missing"),
        ({"kind": "add", "ingredient": "Gin", "amount": "2 g"}, "amount", "must convert to ml"),
        ({"kind": "remove", "ingredient": "Rum"}, "ingredient", "must be in the recipe"),
        (
            {"kind": "scale", "ingredient": "Gni", "percent": 50},
            "ingredient",
            "must be an ingredient of the bar",
        ),
        ({"kind": "scale"}, "percent", "must be 10 to 1000"),
        (
            {"kind": "replace", "ingredient": "Gin", "replacement": "Lime"},
            "amount",
            "must convert to piece",
        ),
    ],
)
def test_a_change_that_cannot_be_made_is_refused_in_its_place(
    change: Any, field: str, allowed: str
) -> None:
    bar = Fizz()
    refused = bar.refused(bar.offering([{"name": "G", "options": [option("O", **change)]}]))
    assert refused.errors == (FieldError(f"/choices/0/options/0/changes/0/{field}", allowed),)


def test_saying_the_same_choices_again_changes_nothing_and_a_stale_form_is_refused() -> None:
    bar = Fizz()
    assert bar.do(bar.offering(GROUPS)).changes == ()
    assert bar.refused(bar.offering([], expected_version=1)).code == "stale_version"


def test_a_file_brings_new_drinks_with_their_choices_and_ingredients_in_one_commit() -> None:
    bar = Fizz()
    cola = option("Cola", kind="add", ingredient="Cola", amount="1 cl") | {"default": True}
    drinks = [
        {
            "name": name,
            "price": "5",
            "choices": [{"name": "With", "options": [cola, EXTRAS[1]], "max": 2}],
        }
        for name in ("Fizz", "New")
    ]
    ingredient = {"name": "Cola", "unit": "ml", "contents": {"allergens": []}}
    file = {"ingredients": [ingredient], "sections": [{"name": "A", "products": drinks}]}
    parsed = parse_json(msgspec.json.encode(file), currency="EUR")
    said = ("products", "ingredients", "errors", "choices", "contents")
    upload = bar.command(
        CreateMenuImport, bar_id=bar.bar_id, **{one: getattr(parsed, one) for one in said}
    )
    bar.accepted(upload)
    bar.accepted(bar.command(CommitMenuImport, bar_id=bar.bar_id, import_id=upload.id))
    assert bar.refused(bar.asking({})).shortages[0].name == "Cola"


@pytest.mark.parametrize(
    ("minute", "total_minor"),
    [(7 * DAY_MINUTES - 61, 950), (7 * DAY_MINUTES - 60, 475), (59, 475), (60, 950), (-1, 950)],
)
def test_a_happy_hour_lasts_from_its_first_minute_into_the_next_week(
    minute: int, total_minor: int
) -> None:
    bar = Fizz()
    bar.rule(SUNDAY_NIGHT)
    assert bar.gets({}, minute_of_week=minute).total_minor == total_minor


def test_nobody_is_charged_more_than_they_saw_and_everybody_less() -> None:
    bar = Fizz()
    bar.rule(SUNDAY_NIGHT)
    assert bar.refused(bar.asking({}, most=949, minute_of_week=60)).code == "price_changed"
    assert bar.reserved() == [0, 0, 0]
    assert bar.gets({}, most=950, minute_of_week=60).total_minor == 950
    assert bar.gets({}, most=950, minute_of_week=59).total_minor == 475


def test_members_and_staff_pay_their_prices_while_they_are_that() -> None:
    bar = Fizz()
    bar.rule(
        PriceRule("Club", "amount_off", 100, "members", sections=("a",)),
        PriceRule("Crew", "fixed_price", 300, "staff", product_ids=(bar.fizz,)),
        PriceRule("Beer", "percent_off", 90, sections=("Beer",)),
    )
    bar.accepted(bar.command(AddToClub, bar_id=bar.bar_id, account_id=bar.guest_id))
    people = (bar.guest_id, bar.merchant_id, bar.other_guest_id)
    assert [bar.gets({}, actor_id=one).total_minor for one in people] == [850, 350, 950]
    bar.accepted(bar.command(RemoveFromClub, bar_id=bar.bar_id, account_id=bar.guest_id))
    assert bar.gets({}).total_minor == 950


def test_a_plain_order_makes_the_state_that_it_made_before_there_were_choices() -> None:
    bar = BarScene()
    plain = bar.place_command((bar.product(takes(bar.ingredient("Gin", "100"), "50")), 1))
    capped = msgspec.structs.replace(plain, total_minor_max=900)
    for command in (plain, capped):
        state = bar.state.fork()
        state.execute(command)
        assert state.state_hash.hex()[:32] == "4381bc73effa2693dc150e11a5e26fcf"  # As at 0f8f7d9.
