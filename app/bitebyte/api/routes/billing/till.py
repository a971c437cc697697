"""Routes for the till: the float, cash movements, closing, daily reports and accounting exports."""

from typing import Annotated, Any, Literal, NotRequired, TypedDict

from fastapi import Depends, Path, Query
from msgspec.structs import asdict

from bitebyte.api.http.deps import Paging, WithServices
from bitebyte.api.http.idempotency import RequiredKey
from bitebyte.api.http.periods import WithDays
from bitebyte.api.http.response_types import FileAnswer
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.billing.tabs import Count, Minor, PinOrKeyAtBar, SignedMinor, Why
from bitebyte.api.schemas.billing.tabs import TaxAnswer, TaxSumAnswer, tax_sums_answer, taxes_answer
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Id, Reason, RequestModel
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.api.schemas.sales.figures import SalesFiguresAnswer, figures_answer
from bitebyte.api.schemas.sales.staff import StaffTakingsAnswer, staff_takings_answer
from bitebyte.domain.billing.cash_drawer import CloseTill, MoveCash, OpenTill
from bitebyte.domain.billing.tab import TabLineKind
from bitebyte.domain.billing.till import PaymentMethod, Till, TillReport
from bitebyte.domain.sales.ledger import NO_SALES
from bitebyte.service.billing.tabs import Seen
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At
from bitebyte.service.sales.datev import DatevClient
from bitebyte.service.sales.reports import Shift
from bitebyte.service.services import Services

router = Routes("till")

ReportId = Annotated[Id, Path(description="Id of the daily report.")]


class TillOpening(RequestModel):
    """The opening float: cash in the drawer before the first payment."""

    float_minor: Minor


class NewCashMovement(RequestModel):
    """Positive: paid in. Negative: paid out."""

    amount_minor: SignedMinor
    reason: Why


class TillClosing(RequestModel):
    """`number` is the till's current number. `left_minor` stays in the drawer (default: all of it).
    With `expected_minor`, the request is refused if the expected cash has changed."""

    number: Count
    counted_minor: Minor
    left_minor: Minor | None = None
    expected_minor: SignedMinor | None = None
    note: Reason = ""


class TillSalesAnswer(TypedDict):
    """Net of refunds. `category` is `sales`, `deposits` or `overpayments`."""

    category: str
    taxes: list[TaxAnswer]
    net_minor: int
    total_minor: int


class TillMethodAnswer(TypedDict):
    """The total includes tips, rounding and refunds (negative)."""

    method: PaymentMethod
    total_minor: int
    tip_minor: int
    rounding_minor: int
    refunded_minor: int


class CashMovementAnswer(TypedDict):
    """A cash movement, negative if paid out."""

    amount_minor: int
    reason: str
    at: str
    actor_name: str


class TabLinesSumAnswer(TypedDict):
    """Total of one kind of tab line, including tax. Corrections are negative."""

    kind: TabLineKind
    total_minor: int


class TillDayAnswer(SalesFiguresAnswer):
    """The part of a shift that belongs to one business day."""

    business_day: str


class ReceiptGapAnswer(TypedDict):
    """Receipts that were issued after a restore point, and so are missing from the data."""

    first: int
    last: int


class TillAnswer(SalesFiguresAnswer):
    """Activity since the till was last closed. `number` will be the number of its report.

    `sales` totals equal `methods` totals minus tips and rounding. `expected_minor` is the float
    plus cash payments and movements. `unpaid_minor` is `unpaid_before_minor` plus `tab_lines` minus
    `sales`. Until `is_float_stated`, the float is `carried_minor`, the cash left at the last close.
    The fields of `SalesFiguresAnswer` are the sums of `days`, of which a till that was left open
    overnight has several.
    """

    number: int
    currency: str
    business_day: str | None
    opened_at: str | None
    opened_by_name: str
    is_float_stated: bool
    carried_minor: int
    float_minor: int
    expected_minor: int
    receipt_number_first: int | None
    receipt_number_last: int | None
    receipt_gaps: NotRequired[list[ReceiptGapAnswer]]
    sales: list[TillSalesAnswer]
    taxes: list[TaxSumAnswer]
    methods: list[TillMethodAnswer]
    movements: list[CashMovementAnswer]
    tab_lines: list[TabLinesSumAnswer]
    unpaid_before_minor: int
    unpaid_minor: int
    open_tab_count: int
    days: list[TillDayAnswer]
    staff: NotRequired[list[StaffTakingsAnswer]]


class TillReportAnswer(TillAnswer):
    """The till at closing. `difference_minor` is counted minus expected cash."""

    id: str
    closed_at: str
    closed_by_name: str
    counted_minor: int
    difference_minor: int
    left_minor: int
    note: str


class TillReportPage(TypedDict):
    """Highest number first."""

    items: list[TillReportAnswer]
    next_cursor: str | None


@router.on("GET /bars/{bar}/till", "Get the till", "Activity since the last close", 401)
async def get_till(asking: PinOrKeyAtBar, services: WithServices) -> At[TillAnswer]:
    """Staff only. Refetch on `till.changed` and `tab.changed`."""
    return await _shown_till(services, await services.tabs.till(asking))


@router.on("POST /bars/{bar}/till/opening", "Open the till", "Get the till", 401, 403, 409)
async def open_till(
    asking: PinOrKeyAtBar, body: TillOpening, key: RequiredKey, services: WithServices
) -> At[TillAnswer]:
    """Records the opening float, once per shift. Allowed even after the first payments."""
    return await _shown_till(
        services, await services.tabs.book(asking, OpenTill(**body.model_dump()), key)
    )


@router.on("POST /bars/{bar}/till/movements", "Pay cash in or out", "Get the till", 401, 403, 409)
async def move_cash(
    asking: PinOrKeyAtBar, body: NewCashMovement, key: RequiredKey, services: WithServices
) -> At[TillAnswer]:
    """For cash unrelated to a tab, such as change from the bank, petty cash or tip payouts."""
    return await _shown_till(
        services, await services.tabs.book(asking, MoveCash(**body.model_dump()), key)
    )


@router.on(
    "POST /bars/{bar}/till/reports", "Close the till", "The daily report", 401, 403, 409, status=201
)
async def close_till(
    asking: PinOrKeyAtBar, body: TillClosing, key: RequiredKey, services: WithServices
) -> At[TillReportAnswer]:
    """For owners, and bartenders whom an owner has allowed to. Open tabs stay open, and
    count as sales in the report in which they are paid."""
    closed = await services.tabs.book(asking, CloseTill(**body.model_dump()), key)
    return await _shown_report(services, closed)


@router.on(
    "GET /bars/{bar}/till/reports", "List daily reports", "A page of daily reports", 401, 403
)
async def list_till_reports(
    asking: PinOrKeyAtBar, page: Paging, services: WithServices
) -> At[TillReportPage]:
    """Owners only. Reports are numbered without gaps."""
    found = await services.tabs.reports(asking, page.limit, page.cursor)
    numbers = [one.number for one in found.value.it.items]
    shifts = await services.reports.shifts(found.value.bar.id, numbers)
    items = [_report_answer(found.value, one, shifts[one.number]) for one in found.value.it.items]
    return At(TillReportPage(items=items, next_cursor=found.value.it.next_cursor), found.index)


@router.on("GET /bars/{bar}/till/reports/{report_id}", "Get a daily report", "The report", 401, 403)
async def get_till_report(
    asking: PinOrKeyAtBar, report_id: ReportId, services: WithServices
) -> At[TillReportAnswer]:
    """Owners only. Its figures never change."""
    found = await services.tabs.report(asking, report_id)
    return await _shown_report(services, found)


async def _export_kind(
    form: Annotated[
        Literal["journal", "receipts", "datev", "staff"], Query(alias="format")
    ] = "journal",
    adviser_number: Annotated[
        int | None, Query(ge=1001, le=9_999_999, description="DATEV: Beraternummer.")
    ] = None,
    client_number: Annotated[
        int | None, Query(ge=1, le=99_999, description="DATEV: Mandantennummer.")
    ] = None,
    chart: Annotated[
        Literal["skr03", "skr04"], Query(description="DATEV only: chart of accounts.")
    ] = "skr03",
    first_month: Annotated[
        int, Query(ge=1, le=12, description="DATEV only: first month of the financial year.")
    ] = 1,
) -> str | DatevClient:
    if form != "datev":
        return form
    if adviser_number is None or client_number is None:
        raise Denied("export_not_possible", "DATEV needs `adviser_number` and `client_number`.")
    return DatevClient(adviser_number, client_number, chart, first_month)


@router.on(
    "GET /bars/{bar}/till/export",
    "Export accounting data",
    "The file",
    401,
    403,
    422,
    content={"text/csv": {"schema": {"type": "string"}}},
)
async def export_till(
    asking: PinOrKeyAtBar,
    period: WithDays,
    kind: Annotated[str | DatevClient, Depends(_export_kind)],
    services: WithServices,
) -> FileAnswer:
    """Owners only. `journal`: closed reports as double-entry postings. `datev`: the same as a DATEV
    Buchungsstapel. `receipts`: every item of every receipt. `staff`: each person's sales and tips
    per day. Each posting has the business day on which it happened, also if the till was closed
    later."""
    found = await services.till_exports.file(asking, period, kind)
    name, content = found.value
    charset = "utf-8" if isinstance(kind, str) else "windows-1252"
    return FileAnswer(content, f"text/csv; charset={charset}", index=found.index, name=name)


async def _shown_till(services: Services, found: At[Seen[Till]]) -> At[TillAnswer]:
    number = found.value.it.shift.number
    shifts = await services.reports.shifts(found.value.bar.id, [number])
    return found.to(lambda seen: _till_answer(seen, seen.it, shifts[number]))


async def _shown_report(services: Services, found: At[Seen[TillReport]]) -> At[TillReportAnswer]:
    number = found.value.it.number
    shifts = await services.reports.shifts(found.value.bar.id, [number])
    return found.to(lambda seen: _report_answer(seen, seen.it, shifts[number]))


def _till_answer(seen: Seen[Any], till: Till | TillReport, sales: Shift) -> TillAnswer:
    shift = till.shift
    number_first, number_last = shift.receipt_range or (None, None)
    return {
        "number": shift.number,
        "currency": seen.bar.currency,
        "business_day": shift.business_day or None,
        "opened_at": time_answer(shift.opened_at_ms) if shift.business_day else None,
        "opened_by_name": seen.names.get(shift.opened_by, ""),
        "is_float_stated": bool(shift.opened_by),
        "carried_minor": shift.carried_minor,
        "float_minor": shift.float_minor,
        "expected_minor": shift.expected_minor,
        "receipt_number_first": number_first,
        "receipt_number_last": number_last,
        "receipt_gaps": [{"first": first, "last": last} for first, last in shift.receipt_gaps],
        "sales": [
            {
                "category": one.category,
                "taxes": taxes_answer(one.taxes),
                "net_minor": one.amount.net_minor,
                "total_minor": one.amount.total_minor,
            }
            for one in shift.sales
        ],
        "taxes": tax_sums_answer((one.taxes, one.amount) for one in shift.sales),
        "methods": [TillMethodAnswer(**asdict(one)) for one in shift.methods],
        "movements": [
            {
                "amount_minor": one.amount_minor,
                "reason": one.reason,
                "at": time_answer(one.at_ms),
                "actor_name": seen.names.get(one.actor_id, ""),
            }
            for one in shift.movements
        ],
        "tab_lines": [
            {"kind": TabLineKind(kind), "total_minor": minor} for kind, minor in shift.lines_minor
        ],
        "unpaid_before_minor": shift.unpaid_before_minor,
        "unpaid_minor": shift.unpaid_minor,
        "open_tab_count": till.open_tab_count,
        **figures_answer(sum(sales.days.values(), NO_SALES)),
        "days": [
            {"business_day": day, **figures_answer(figures)} for day, figures in sales.days.items()
        ],
        "staff": list(map(staff_takings_answer, sales.staff)),
    }


def _report_answer(seen: Seen[Any], report: TillReport, sales: Shift) -> TillReportAnswer:
    return {
        **copy_fields(TillReportAnswer, report),
        **_till_answer(seen, report, sales),
        "closed_at": time_answer(report.closed_at_ms),
        "closed_by_name": seen.names.get(report.closed_by, ""),
    }
