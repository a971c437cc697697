"""Requests and responses for price rules."""

from typing import Annotated, NotRequired, TypedDict, cast

from pydantic import Field

from bitebyte.api.schemas.fields import Id, PriceMinor, RequestModel, Section, ShortName
from bitebyte.api.schemas.menu.product_details import HoursAnswer, HoursRequest, hours_answer
from bitebyte.api.schemas.prices import Price, price_of
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu.prices import (
    RULE_PRODUCTS_MAX,
    RULE_SECTIONS_MAX,
    RULE_SIZES_MAX,
    RULES_MAX,
    Audience,
    PriceRule,
    PriceRules,
    RuleKind,
)
from bitebyte.domain.menu.product_details import HOURS_MAX, ProductDetails
from bitebyte.files.menus.details_text import parse_hours
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.service.inventory.typed_prices import read_price
from bitebyte.service.kernel.errors import Denied


class PriceRuleRequest(RequestModel):
    """`percent_off` requires `percent`; `amount_off` and `fixed_price` require a price. Without
    `hours` the rule always applies; without `sections` and `product_ids` it covers the whole
    menu. With `sizes` it covers only the sizes of those names, and a fixed price replaces their
    full price. If `sizes` is omitted, the rule of that name keeps its sizes."""

    name: ShortName
    kind: RuleKind
    percent: Annotated[int, Field(ge=1, le=100)] | None = None
    price_minor: PriceMinor | None = None
    price: Price | None = None
    audience: Audience = "everyone"
    hours: Annotated[list[HoursRequest], Field(max_length=HOURS_MAX)] | None = None
    sections: Annotated[list[Section], Field(max_length=RULE_SECTIONS_MAX)] | None = None
    product_ids: Annotated[list[Id], Field(max_length=RULE_PRODUCTS_MAX)] | None = None
    sizes: Annotated[list[ShortName], Field(max_length=RULE_SIZES_MAX)] | None = None

    def parsed(self, currency: str, pointer: str) -> PriceRule:
        """Returns the domain's rule. Raises Denied `validation_failed`."""
        price = price_of(self.price_minor, self.price, f"{pointer}/price")
        said = {"percent": self.percent, "price": price}
        needed, other = ("percent", "price") if self.kind == "percent_off" else ("price", "percent")
        value = said[needed]
        if value is None:
            raise _unusable(f"{pointer}/{needed}", "is missing")
        if said[other] is not None:
            raise _unusable(f"{pointer}/{other}", f"must not be there for `{self.kind}`")
        try:
            hours = tuple(parse_hours(one.days, one.start, one.until) for one in self.hours or ())
        except DetailsError as error:
            raise _unusable(f"{pointer}/hours", str(error)) from None
        return PriceRule(
            self.name,
            self.kind,
            read_price(value, currency, f"{pointer}/price"),
            self.audience,
            hours,
            tuple(self.sections or ()),
            tuple(self.product_ids or ()),
            None if self.sizes is None else tuple(self.sizes),
        )


class PriceRulesRequest(RequestModel):
    """Replaces all price rules."""

    rules: Annotated[list[PriceRuleRequest], Field(max_length=RULES_MAX)]

    def parsed(self, currency: str) -> tuple[PriceRule, ...]:
        """Returns the domain's rules. Raises Denied `validation_failed`."""
        return tuple(rule.parsed(currency, f"/rules/{n}") for n, rule in enumerate(self.rules))


class ReductionAnswer(TypedDict):
    """A discount: `percent` off the drink and its options (rounded down), `price_minor` off, or a
    fixed `price_minor` plus options. The price never falls below 0. If `sizes` is present, it
    covers only those, and a fixed price includes the size."""

    name: str
    kind: RuleKind
    percent: NotRequired[int]
    price_minor: NotRequired[int]
    sizes: NotRequired[list[str]]


class PriceRuleAnswer(ReductionAnswer):
    """A price rule."""

    audience: Audience
    hours: list[HoursAnswer]
    sections: list[str]
    product_ids: list[str]


class PriceRulesAnswer(TypedDict):
    """All of a bar's price rules. They do not stack: the lowest price applies."""

    rules: list[PriceRuleAnswer]
    version: int


def reduction_answer(rule: PriceRule) -> ReductionAnswer:
    answer: ReductionAnswer = {"name": rule.name, "kind": cast("RuleKind", rule.kind)}
    answer["percent" if rule.kind == "percent_off" else "price_minor"] = rule.value
    if rule.sizes:
        answer["sizes"] = list(rule.sizes)
    return answer


def rules_answer(found: PriceRules) -> PriceRulesAnswer:
    """Returns the rules in full, which only staff may see."""
    return {
        "rules": [
            {
                **reduction_answer(rule),
                "audience": cast("Audience", rule.audience),
                "hours": hours_answer(ProductDetails(hours=rule.hours)),
                "sections": list(rule.sections),
                "product_ids": list(rule.product_ids),
            }
            for rule in found.rules
        ],
        "version": found.version,
    }


def _unusable(pointer: str, allowed: str) -> Denied:
    return Denied(
        "validation_failed", "A price rule is not valid.", errors=(FieldError(pointer, allowed),)
    )
