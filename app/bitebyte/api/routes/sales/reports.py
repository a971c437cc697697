"""Owner routes for sales, stock usage and waste reports, as JSON or CSV.

Each report reflects a single log index, which is given in `BiteByte-Index`.
"""

from collections.abc import Iterable
from typing import Annotated, Any, Final, Literal

from fastapi import Query, Response

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.periods import WithDays, WithPeriod
from bitebyte.api.http.response_types import FileAnswer
from bitebyte.api.http.routing import Routes
from bitebyte.api.http.spreadsheets import CSV, ByteOrderMark
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.sales.reports import (
    ChoicesReportAnswer,
    CostReportAnswer,
    HourlyReportAnswer,
    Row,
    SalesReportAnswer,
    StaffReportAnswer,
    StockUseReportAnswer,
    WasteReportAnswer,
    choices_report_answer,
    cost_answer,
    hourly_answer,
    other_sales_rows,
    sales_answer,
    staff_report_answer,
    stock_use_answer,
    table_csv,
    waste_answer,
)
from bitebyte.domain.sales.ledger import SalesFigures
from bitebyte.service.kernel.reads import At
from bitebyte.service.sales.reports import Report

router = Routes("reports")
Format = Annotated[
    Literal["json", "csv"], Query(description="Response format. Use CSV for spreadsheets.")
]

DRINKS_COLUMNS: Final = (
    *("sold", "revenue_minor", "open", "cancelled", "rejected", "expired", "abandoned"),
)
SALES_COLUMNS: Final = {
    "day": ("business_day", "orders", *DRINKS_COLUMNS),
    "section": ("section", *DRINKS_COLUMNS),
    "product": ("section", "name", *DRINKS_COLUMNS),
}
STOCK_USE_COLUMNS: Final = (
    *("name", "unit", "opening", "received", "expected_use", "wasted", "adjusted"),
    *("variance", "closing", "variance_cost_minor"),
)
MARGIN_COLUMNS: Final = (
    *("section", "name", "size", "sold", "revenue_excl_tax_minor", "cost_minor", "margin_minor"),
    *("is_estimate", "is_incomplete"),
)
WASTE_COLUMNS: Final = ("name", "reason", "quantity", "unit", "cost_minor")


_CSV: Final = {"text/csv": {"schema": {"type": "string"}}}


@router.on(
    "GET /bars/{bar}/reports/sales",
    "Get the sales report",
    "Drinks by day, section and product",
    403,
    content=_CSV,
)
async def get_sales_report(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    period: WithPeriod,
    services: WithServices,
    format: Format = "json",
    by: Annotated[
        Literal["day", "section", "product"], Query(description="How CSV rows are grouped.")
    ] = "day",
    bom: ByteOrderMark = False,
) -> At[SalesReportAnswer] | Response:
    """Owners only. 422 `report_too_large` if it takes too long."""
    found = await services.reports.sales(caller, bar, intent, period)
    answer = sales_answer(found.value)
    if format == "json":
        return At(answer, found.index)
    other = other_sales_rows(found.value.content)
    rows = {
        "day": answer["days"],
        "section": [*answer["sections"], *other],
        "product": [*answer["products"], *other],
    }
    # New columns go after the currency, so that released columns keep their positions.
    columns = (*SALES_COLUMNS[by], "currency", *SalesFigures.__struct_fields__, "open_tabs_minor")
    if by == "day":
        columns += ("orders_sold",)
    return _file(found, f"sales-by-{by}", rows[by], columns, bom=bom)


@router.on(
    "GET /bars/{bar}/reports/cost-of-goods",
    "Get the cost of goods and pour cost",
    "The net sales, cost and margin of the drinks sold",
    403,
    content=_CSV,
)
async def get_cost_of_goods(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    period: WithPeriod,
    services: WithServices,
    format: Format = "json",
    bom: ByteOrderMark = False,
) -> At[CostReportAnswer] | Response:
    """Owners only. 422 `report_too_large` if it takes too long."""
    found = await services.reports.cost_of_goods(caller, bar, intent, period)
    answer = cost_answer(found.value)
    if format == "json":
        return At(answer, found.index)
    return _file(found, "margins", answer["drinks"], MARGIN_COLUMNS, bom=bom)


@router.on(
    "GET /bars/{bar}/reports/staff", "Get sales and tips by person", "Takings by person", 403
)
async def get_staff_report(
    bar: BarRef, caller: PinOrKey, intent: OwnRead, period: WithPeriod, services: WithServices
) -> At[StaffReportAnswer]:
    """Owners only. 422 `report_too_large` if it takes too long."""
    return (await services.reports.staff(caller, bar, intent, period)).to(staff_report_answer)


@router.on(
    "GET /bars/{bar}/reports/sales-by-hour", "Get sales by hour", "Drinks by day and hour", 403
)
async def get_sales_by_hour(
    bar: BarRef, caller: PinOrKey, intent: OwnRead, period: WithDays, services: WithServices
) -> At[HourlyReportAnswer]:
    """Owners only. 422 `report_too_large` if it takes too long."""
    found = await services.reports.sales_by_hour(caller, bar, intent, period)
    return found.to(hourly_answer)


@router.on(
    "GET /bars/{bar}/reports/choices",
    "Get sales by option and price rule",
    "Drinks by option and price rule",
    403,
)
async def get_choices_report(
    bar: BarRef, caller: PinOrKey, intent: OwnRead, period: WithPeriod, services: WithServices
) -> At[ChoicesReportAnswer]:
    """Owners only. 422 `report_too_large` if it takes too long."""
    return (await services.reports.choices(caller, bar, intent, period)).to(choices_report_answer)


@router.on(
    "GET /bars/{bar}/reports/stock-use",
    "Get stock usage and variance",
    "Expected and counted usage by ingredient",
    403,
    content=_CSV,
)
async def get_stock_use_report(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    period: WithPeriod,
    services: WithServices,
    format: Format = "json",
    bom: ByteOrderMark = False,
) -> At[StockUseReportAnswer] | Response:
    """Owners only. 422 `report_too_large` if it takes too long."""
    found = await services.reports.stock_use(caller, bar, intent, period)
    answer = stock_use_answer(found.value)
    if format == "json":
        return At(answer, found.index)
    return _file(found, "stock-use", answer["items"], STOCK_USE_COLUMNS, bom=bom)


@router.on(
    "GET /bars/{bar}/reports/waste",
    "Get the waste report",
    "Waste by ingredient and reason, with its cost",
    403,
    content=_CSV,
)
async def get_waste_report(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    period: WithPeriod,
    services: WithServices,
    format: Format = "json",
    bom: ByteOrderMark = False,
) -> At[WasteReportAnswer] | Response:
    """Owners only. 422 `report_too_large` if it takes too long."""
    found = await services.reports.waste(caller, bar, intent, period)
    answer = waste_answer(found.value)
    if format == "json":
        return At(answer, found.index)
    return _file(found, "waste", answer["items"], WASTE_COLUMNS, bom=bom)


def _file(
    found: At[Report[Any]], name: str, rows: Iterable[Row], columns: Iterable[str], *, bom: bool
) -> Response:
    bar = found.value.bar
    content = table_csv(rows, columns, bar.currency, bom=bom)
    return FileAnswer(content, CSV, index=found.index, name=f"{bar.slug}-{name}.csv")
