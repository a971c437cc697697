"""Requests and responses for a drink's sizes, which show full prices."""

from typing import Annotated, Final, NotRequired, TypedDict

from pydantic import Field

from bitebyte.api.schemas.fields import PriceMinor, RequestModel, ShortName, UnitName
from bitebyte.api.schemas.prices import Price, price_of
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.choices import OPTIONS_MAX, ChoiceGroup, Measured
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.size_measures import measures_of
from bitebyte.domain.menu.sizes import sizes_of
from bitebyte.files.menus.choices_text import write_measured
from bitebyte.service.menu.typed_sizes import SizeReading, TypedSize, TypedSizes

_AMOUNT_LENGTH_MAX: Final = 80

SizeAmount = Annotated[
    str,
    Field(
        max_length=_AMOUNT_LENGTH_MAX,
        description="The amount to which the size scales what it `measures`."
        " A decimal amount of `unit`, or a recipe measure if `unit` is omitted.",
        examples=["250 ml", "1/2 pint"],
    ),
]
SizeMeasures = Annotated[
    str,
    Field(
        max_length=_AMOUNT_LENGTH_MAX,
        description="What the sizes' amounts measure: `drink` for all lines but garnishes, or one"
        " recipe line, named by its amount. The second line of an amount is `25 ml #2`. If omitted,"
        " unchanged sizes pour as before. New ones measure the drink, unless no size has its"
        " amount and one has a line's.",
        examples=["drink", "25 ml"],
    ),
]


class SizeRequest(RequestModel):
    """A size with its full price. Without an amount, it pours the recipe as written, but a Third,
    Half or Double beside one other size is filled in. It keeps the recipe changes of the option
    called `previous_name`, or else `name`."""

    name: ShortName
    price_minor: PriceMinor | None = None
    price: Price | None = None
    amount: SizeAmount | None = None
    unit: UnitName | None = None
    default: bool = False
    previous_name: ShortName | None = None


class SizesRequest(RequestModel):
    """All of a drink's sizes; no `options` removes them. `name` is that of their choice group, and
    an existing pick-one group of that name becomes the sizes. The default size, which is the first
    unless one says so, sets the drink's price."""

    name: ShortName = "Size"
    options: Annotated[list[SizeRequest], Field(max_length=OPTIONS_MAX)]
    measures: SizeMeasures | None = None

    def typed(self) -> TypedSizes:
        """Raises Denied `validation_failed`."""
        options = (
            TypedSize(
                size.name,
                price_of(size.price_minor, size.price, f"/sizes/options/{number}/price"),
                size.amount or "",
                size.unit or "",
                size.default,
                size.previous_name or "",
            )
            for number, size in enumerate(self.options)
        )
        return TypedSizes(self.name, tuple(options), self.measures or "")


class SizeAmountAnswer(TypedDict):
    """`amount` and `unit` are present if the option is a size with an amount."""

    amount: NotRequired[str]
    unit: NotRequired[str]


class SizeAnswer(SizeAmountAnswer):
    """A size with its full regular price."""

    name: str
    price_minor: int
    default: bool


class MeasuresAnswer(TypedDict):
    """Without `measures`, sizes measure the whole drink."""

    measures: NotRequired[SizeMeasures]


class MeasurableLineAnswer(TypedDict):
    """A recipe line, and the value of `measures` that chooses it."""

    ingredient: str
    measures: str


class ReadAmountAnswer(SizeAmountAnswer, MeasuresAnswer):
    """The size's amount as it would be saved, and the lines that it could measure."""

    measurable: NotRequired[list[MeasurableLineAnswer]]


class SizesAnswer(MeasuresAnswer):
    """A drink's sizes. Order lines choose one from the choice group called `name`."""

    name: str
    options: list[SizeAnswer]


def amount_answer(amount: Quantity | None) -> SizeAmountAnswer:
    return {} if amount is None else {"amount": amount.amount, "unit": amount.unit}


def measures_answer(measures: Measured | None) -> MeasuresAnswer:
    return {"measures": write_measured(measures)} if measures else {}


def read_amount_answer(size: SizeReading) -> ReadAmountAnswer:
    return {
        **amount_answer(size.amount),
        **measures_answer(size.measures),
        "measurable": [
            {"ingredient": name, "measures": write_measured(line)} for name, line in size.measurable
        ],
    }


def sizes_answer(product: Product, group: ChoiceGroup) -> SizesAnswer:
    return {
        "name": group.name,
        **measures_answer(measures_of(group)),
        "options": [
            {
                "name": size.name,
                "price_minor": size.price_minor,
                "default": size.is_default,
                **amount_answer(size.amount),
            }
            for size in sizes_of(product, group).options
        ],
    }
