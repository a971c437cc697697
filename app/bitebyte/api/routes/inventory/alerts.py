"""Staff routes for low-stock alerts."""

from typing import Annotated, Literal, TypedDict, cast

from fastapi import Path, Query
from pydantic import AfterValidator

from bitebyte.api.http.deps import OwnRead, Paging, PinOrKey, WithServices
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Id
from bitebyte.api.schemas.quantities import QuantityAnswer, quantity_answer, time_answer
from bitebyte.domain.inventory.ledger import Alert, AlertState
from bitebyte.service.kernel.reads import At

router = Routes("stock")

StateName = Literal["open", "acknowledged", "resolved"]
AlertId = Annotated[Id, Path(description="Id of the alert.")]


class AlertAnswer(TypedDict):
    """`reason` is `threshold` (stock fell to the threshold) or `shortage` (an order was refused).
    `available` is the stock level when the alert opened; `/stock-levels` has the current one."""

    id: str
    bar_id: str
    ingredient_id: str
    ingredient_name: str
    state: StateName
    reason: str
    available: QuantityAnswer
    threshold: QuantityAnswer | None
    opened_at: str
    acknowledged_at: str | None
    resolved_at: str | None
    version: int


class AlertPage(TypedDict):
    """Alerts, newest first."""

    items: list[AlertAnswer]
    next_cursor: str | None


def _check_states(text: str) -> str:
    known = {state.value for state in AlertState}
    for part in text.split(","):
        if part not in known:
            raise ValueError(
                f"must be one or more of {', '.join(sorted(known))}, separated by commas"
            )
    return text


@router.on("GET /bars/{bar}/alerts", "List low-stock alerts", "A page of alerts, newest first")
async def list_alerts(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    page: Paging,
    services: WithServices,
    state: Annotated[
        str | None,
        Query(max_length=60, description="Comma-separated states."),
        AfterValidator(lambda text: text if text is None else _check_states(text)),
    ] = None,
) -> At[AlertPage]:
    """Each ingredient has at most one unresolved alert."""
    found = await services.alerts.page(
        caller,
        bar,
        intent,
        states=tuple(state.split(",")) if state else (),
        limit=page.limit,
        cursor=page.cursor,
    )
    return At(
        AlertPage(
            items=[alert_answer(alert) for alert in found.value.items],
            next_cursor=found.value.next_cursor,
        ),
        found.index,
    )


@router.on("POST /alerts/{alert_id}/acknowledge", "Acknowledge an alert", "The updated alert")
async def acknowledge_alert(
    alert_id: AlertId, caller: PinOrKey, services: WithServices
) -> At[AlertAnswer]:
    """Marks the alert as seen. Idempotent."""
    acknowledged = await services.alerts.acknowledge(caller, alert_id)
    return acknowledged.to(alert_answer)


def alert_answer(alert: Alert) -> AlertAnswer:
    return {
        **copy_fields(AlertAnswer, alert),
        "state": cast("StateName", alert.state),
        "available": quantity_answer(alert.available, alert.base_unit),
        "threshold": None
        if alert.threshold is None
        else quantity_answer(alert.threshold, alert.base_unit),
        "opened_at": time_answer(alert.opened_at_ms),
        "acknowledged_at": _time_or_none(alert.acknowledged_at_ms),
        "resolved_at": _time_or_none(alert.resolved_at_ms),
    }


def _time_or_none(at_ms: int | None) -> str | None:
    return None if at_ms is None else time_answer(at_ms)
