"""Responses for reports, as JSON and as CSV."""

from collections.abc import Iterable, Mapping
from typing import Any, TypedDict

from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.quantities import QuantityAnswer, quantity_answer
from bitebyte.api.schemas.sales.figures import SalesFiguresAnswer, figures_answer
from bitebyte.api.schemas.sales.staff import StaffTakingsAnswer, staff_takings_answer
from bitebyte.domain.billing.till import PaymentMethod
from bitebyte.files.tables.csv_writer import write_csv
from bitebyte.files.tables.formula_escaping import escape_cell
from bitebyte.service.sales.cost_of_goods import CostOfGoods
from bitebyte.service.sales.reports import (
    Drinks,
    HourSalesRow,
    Report,
    Sales,
    StaffTakingsRow,
    StockUse,
    TermsRow,
    Waste,
)

Row = Mapping[str, Any]


class PeriodAnswer(TypedDict):
    """The report's first and last business days (inclusive), and its currency."""

    first_day: str
    last_day: str
    currency: str


class DrinksAnswer(SalesFiguresAnswer):
    """Ordered drinks by outcome; each is counted once. `sold` were made and not abandoned, `open`
    are not made yet, and `abandoned` were made but never collected. Revenue covers `sold`, at the
    prices ordered; the other amounts are as in `SalesFiguresAnswer`. `open_tabs_minor` is what is
    still unpaid of the period's drinks and custom items; paying it adds that much to net sales."""

    sold: int
    revenue_minor: int
    open: int
    cancelled: int
    rejected: int
    expired: int
    abandoned: int
    open_tabs_minor: int


class DaySalesAnswer(DrinksAnswer):
    """Totals for the orders placed on one day. `orders` counts them all, whatever their outcome,
    and `orders_sold` only those whose drinks are in `sold`."""

    business_day: str
    orders: int
    orders_sold: int


class SectionSalesAnswer(DrinksAnswer):
    """Sales of the drinks that were in a section when they were ordered."""

    section: str


class ProductSalesAnswer(DrinksAnswer):
    """Sales for a product, under its current name and the section in which it sold most. Includes
    archived products."""

    product_id: str
    name: str
    section: str


class TotalSalesAnswer(DrinksAnswer):
    """Totals for the period. `orders` and `orders_sold` are as in `DaySalesAnswer`."""

    orders: int
    orders_sold: int


class TakingsAnswer(TypedDict):
    """Money taken by one payment method. It includes tips and rounding, less refunds."""

    method: PaymentMethod
    total_minor: int


class SalesReportAnswer(PeriodAnswer):
    """Sales by day, by section and by product. Days without orders or payments are omitted.
    `other` belongs to no product or section: custom items, deposits, tips and rounding.
    `refunds_due_minor` is what overpaid tabs have taken off the total's `open_tabs_minor`.
    `other_open_tabs_minor` is the unpaid custom items. `open_tabs_of_other_days_minor` is unpaid
    too, but was ordered outside the period. `till_difference_minor` is counted minus expected cash
    over the period's daily reports, or null if there are none."""

    total: TotalSalesAnswer
    days: list[DaySalesAnswer]
    sections: list[SectionSalesAnswer]
    products: list[ProductSalesAnswer]
    other: SalesFiguresAnswer
    other_open_tabs_minor: int
    refunds_due_minor: int
    open_tabs_of_other_days_minor: int
    takings: list[TakingsAnswer]
    till_difference_minor: int | None


class DrinkMarginAnswer(TypedDict):
    """One drink in one size, under its current name and the section in which it sold most. `size`
    is empty if it has none.
    The margin is the revenue minus the cost, and both are null if no ingredient has a cost.
    `is_estimate`: a cost was entered only after the sale, or an old order does not list what it
    poured. `is_incomplete`: the cost lacks an ingredient, and is too low."""

    product_id: str
    name: str
    section: str
    size: str
    sold: int
    revenue_excl_tax_minor: int
    cost_minor: int | None
    margin_minor: int | None
    is_estimate: bool
    is_incomplete: bool


class CostReportAnswer(PeriodAnswer):
    """The ingredient cost, at the time, of the drinks that the sales report counts as `sold`.
    `revenue_excl_tax_minor` is their net sales, paid or not, without the tax that was charged. The
    pour cost is the cost per thousand of that. Both costs are null if no ingredient has a cost, and
    too low if either list has names. Each total is the sum of `drinks`."""

    sold: int
    revenue_excl_tax_minor: int
    cost_minor: int | None
    pour_cost_permille: int | None
    ingredients_without_cost: list[str]
    drinks_without_recipe: list[str]
    drinks: list[DrinkMarginAnswer]


class StaffReportAnswer(PeriodAnswer):
    """Everyone who took a payment, by name, and then payment links."""

    staff: list[StaffTakingsAnswer]


class OptionSalesAnswer(TypedDict):
    """Drinks sold with an option. `extra_minor` is what it added to their regular prices, or
    for a size the difference from the default size."""

    product_id: str
    product: str
    group: str
    option: str
    sold: int
    extra_minor: int
    is_size: bool


class RuleSalesAnswer(TypedDict):
    """Drinks sold under a price rule. `reduction_minor` is the total discount."""

    name: str
    sold: int
    revenue_minor: int
    reduction_minor: int


class ChoicesReportAnswer(PeriodAnswer):
    """Options and rules, named as at the time of sale. A drink is counted once per option."""

    options: list[OptionSalesAnswer]
    price_rules: list[RuleSalesAnswer]


class HourSalesAnswer(TypedDict):
    """Orders sold (made and not abandoned), by the hour they were placed: 0 to 23, bar time. Hours
    after midnight belong to the previous business day."""

    business_day: str
    hour: int
    orders: int
    sold: int
    revenue_minor: int


class HourlyReportAnswer(PeriodAnswer):
    """Hours in chronological order. Hours without sales are omitted."""

    hours: list[HourSalesAnswer]


class StockUseAnswer(TypedDict):
    """opening + received - expected_use - wasted + adjusted + variance = closing.

    `expected_use` is theoretical usage from the recipes of sales and batches, and `received`
    includes the yield of batches. `variance` is the difference found by stocktakes: negative for
    shrinkage, null without a count. `variance_cost_minor` values the shrinkage at its cost then.
    A count of an ingredient that has had no stock is part of `opening`, and has no variance.
    """

    ingredient_id: str
    name: str
    unit: str
    opening: QuantityAnswer
    received: QuantityAnswer
    expected_use: QuantityAnswer
    wasted: QuantityAnswer
    adjusted: QuantityAnswer
    variance: QuantityAnswer | None
    closing: QuantityAnswer
    variance_cost_minor: int | None


class StockUseReportAnswer(PeriodAnswer):
    """All counted ingredients, by name. `variance_cost_minor` totals those with a price."""

    items: list[StockUseAnswer]
    variance_cost_minor: int


class WasteAnswer(TypedDict):
    """Waste of one ingredient for one reason; rare reasons are grouped under null. `cost_minor` is
    at the cost when it was wasted, and null if there was none. An `abandoned` order has the reason
    `Not picked up`, and is dated when it was made. Its stock movements keep the kind `consume`."""

    ingredient_id: str
    name: str
    unit: str
    reason: str | None
    quantity: QuantityAnswer
    cost_minor: int | None


class WasteReportAnswer(PeriodAnswer):
    """Waste by ingredient. `cost_minor` totals the priced items; `unpriced` counts the rest."""

    items: list[WasteAnswer]
    cost_minor: int
    unpriced: int


def choices_report_answer(report: Report[list[TermsRow]]) -> ChoicesReportAnswer:
    return {
        **_period_answer(report),
        "options": [
            {
                "product_id": row.product_id,
                "product": row.product,
                "group": row.group,
                "option": row.name,
                "sold": row.sold,
                "extra_minor": row.difference_minor,
                "is_size": row.is_size,
            }
            for row in report.content
            if row.product_id
        ],
        "price_rules": [
            {
                "name": row.name,
                "sold": row.sold,
                "revenue_minor": row.revenue_minor,
                "reduction_minor": -row.difference_minor,
            }
            for row in report.content
            if not row.product_id
        ],
    }


def sales_answer(report: Report[Sales]) -> SalesReportAnswer:
    sales = report.content
    return {
        **_period_answer(report),
        "total": {
            "orders": sales.orders,
            "orders_sold": sales.orders_sold,
            **_drinks_answer(sales.total),
        },
        "days": [
            {**copy_fields(DaySalesAnswer, day), **_drinks_answer(day.drinks)} for day in sales.days
        ],
        "sections": [
            {"section": section, **_drinks_answer(drinks)}
            for section, drinks in sales.sections.items()
        ],
        "products": [
            {**copy_fields(ProductSalesAnswer, one), **_drinks_answer(one.drinks)}
            for one in sales.products
        ],
        "other": figures_answer(sales.other),
        "refunds_due_minor": sales.refunds_due_minor,
        "other_open_tabs_minor": sales.other_open_tabs_minor,
        "open_tabs_of_other_days_minor": sales.open_tabs_of_other_days_minor,
        "takings": [
            {"method": PaymentMethod(row.method), "total_minor": row.total_minor}
            for row in sales.takings
        ],
        "till_difference_minor": sales.till_difference_minor,
    }


def cost_answer(report: Report[CostOfGoods]) -> CostReportAnswer:
    goods = report.content
    return {
        **_period_answer(report),
        "sold": goods.sold,
        "revenue_excl_tax_minor": goods.revenue_excl_tax_minor,
        "cost_minor": goods.cost_minor,
        "pour_cost_permille": goods.pour_cost_permille,
        "ingredients_without_cost": sorted(goods.ingredients_without_cost),
        "drinks_without_recipe": sorted(goods.drinks_without_recipe),
        "drinks": [
            {**copy_fields(DrinkMarginAnswer, drink), "margin_minor": drink.margin_minor}
            for drink in goods.drinks
        ],
    }


def staff_report_answer(report: Report[list[StaffTakingsRow]]) -> StaffReportAnswer:
    return {**_period_answer(report), "staff": list(map(staff_takings_answer, report.content))}


def other_sales_rows(sales: Sales) -> list[Row]:
    """Returns the unnamed row, if any, that makes the products or sections add up to the total."""
    other = Drinks(figures=sales.other, open_tabs_minor=sales.other_open_tabs_minor)
    return [] if other == Drinks() else [{"section": "", "name": "", **_drinks_answer(other)}]


def hourly_answer(report: Report[list[HourSalesRow]]) -> HourlyReportAnswer:
    hours = [copy_fields(HourSalesAnswer, row) for row in report.content]
    return {**_period_answer(report), "hours": hours}


def stock_use_answer(report: Report[tuple[StockUse, ...]]) -> StockUseReportAnswer:
    return {
        **_period_answer(report),
        "items": [_stock_use_answer(item) for item in report.content],
        "variance_cost_minor": sum(item.variance_cost_minor or 0 for item in report.content),
    }


def waste_answer(report: Report[tuple[Waste, ...]]) -> WasteReportAnswer:
    return {
        **_period_answer(report),
        "items": [_waste_answer(item) for item in report.content],
        "cost_minor": sum(item.cost_minor or 0 for item in report.content),
        "unpriced": sum(
            item.cost_minor is None or item.is_partly_priced for item in report.content
        ),
    }


def table_csv(
    rows: Iterable[Row], columns: Iterable[str], currency: str, *, bom: bool = False
) -> str:
    """Returns the rows as CSV with a header and a `currency` column. Quantities become plain
    numbers, whose unit is in the `unit` column."""
    names = tuple(dict.fromkeys((*columns, "currency")))
    cells = ({"currency": currency, **row} for row in rows)
    return write_csv([names, *([_cell(row[name]) for name in names] for row in cells)], bom=bom)


def _cell(value: object) -> object:
    if isinstance(value, dict):
        return value["amount"]
    return escape_cell(value) if isinstance(value, str) else value


def _period_answer(report: Report[Any]) -> PeriodAnswer:
    return {
        "first_day": report.period.first.isoformat(),
        "last_day": report.period.last.isoformat(),
        "currency": report.bar.currency,
    }


def _drinks_answer(drinks: Drinks) -> DrinksAnswer:
    return {**copy_fields(DrinksAnswer, drinks), **figures_answer(drinks.figures)}


def _stock_use_answer(item: StockUse) -> StockUseAnswer:
    row = item.row

    def quantity(base: int) -> QuantityAnswer:
        return quantity_answer(base, row.base_unit, row.unit)

    return {
        "ingredient_id": row.ingredient_id,
        "name": row.name,
        "unit": row.unit,
        "opening": quantity(item.opening),
        "received": quantity(row.received),
        "expected_use": quantity(row.consumed),
        "wasted": quantity(row.wasted),
        "adjusted": quantity(row.adjusted),
        "variance": quantity(row.variance) if row.counts else None,
        "closing": quantity(row.closing),
        "variance_cost_minor": item.variance_cost_minor,
    }


def _waste_answer(item: Waste) -> WasteAnswer:
    row = item.row
    return {
        **copy_fields(WasteAnswer, row, item),
        "quantity": quantity_answer(row.quantity, row.base_unit, row.unit),
    }
