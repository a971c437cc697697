"""Bars."""

from typing import Annotated, Literal

from fastapi import Path, Query, Request
from pydantic import AfterValidator, Field, WithJsonSchema
from typing_extensions import TypedDict

from bitebyte.api.http.deps import OwnRead, Paging, PublicRead, SignedIn, WithServices, limit_rate
from bitebyte.api.http.routing import Routes
from bitebyte.api.http.strict_json import is_clean_text
from bitebyte.api.schemas.fields import (
    Color,
    Currency,
    DayBegin,
    Name,
    RequestModel,
    Slug,
    Timezone,
)
from bitebyte.api.schemas.product_details import ImageAnswer, picture_answer
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.domain.kernel.limits import (
    OPEN_ORDERS_MAX_MAX,
    ORDER_ACCEPT_WITHIN_S_MAX,
    ORDER_ACCEPT_WITHIN_S_MIN,
)
from bitebyte.domain.menu.bar_look import BarLook
from bitebyte.domain.people.bar import Bar
from bitebyte.domain.people.business_days import NEW_BARS_BEGIN_AT, BusinessDays
from bitebyte.domain.people.languages import Language
from bitebyte.service.kernel.reading import At
from bitebyte.service.services import Services

router = Routes("bars")


def _bar_ref(text: str) -> str:
    if not is_clean_text(text) or any(character.isspace() for character in text):
        raise ValueError("must be the id or the slug of a bar")
    return text


BarRef = Annotated[
    str,
    Path(max_length=64, description="Id or slug of the bar."),
    AfterValidator(_bar_ref),
    WithJsonSchema({"type": "string", "maxLength": 64, "pattern": "^[a-z0-9-]+$"}),
]

BarFilter = Annotated[
    Annotated[str, AfterValidator(_bar_ref)] | None,
    Query(max_length=64, description="Only of this bar, by its id or slug."),
]


class BarRequest(RequestModel):
    """A new bar. `slug` is its name in addresses: 3 to 40 of a-z, 0-9 and single hyphens. Left out,
    it is made of the name, whatever that is written in, and free."""

    name: Name
    slug: Slug | None = None
    currency: Currency
    timezone: Timezone
    day_begins_at: Annotated[
        DayBegin | None,
        Field(description=f"When the bar's business days begin; {NEW_BARS_BEGIN_AT}, if left out."),
    ] = None


OrderingState = Literal["open", "paused"]


class OrderingRequest(RequestModel):
    """How the bar takes orders, and how it looks. What is left out stays as it is."""

    ordering_state: OrderingState | None = None
    auto_accept: bool | None = None
    accept_within_s: Annotated[
        int | None,
        Field(
            ge=ORDER_ACCEPT_WITHIN_S_MIN,
            le=ORDER_ACCEPT_WITHIN_S_MAX,
            description="Seconds after which an order that nobody accepted expires.",
        ),
    ] = None
    open_orders_max: Annotated[
        int | None,
        Field(
            ge=0,
            le=OPEN_ORDERS_MAX_MAX,
            description="Orders that one customer may have open at a time; 0: no limit.",
        ),
    ] = None
    day_begins_at: Annotated[
        DayBegin | None,
        Field(
            description="When the bar's business days begin. A day that has begun stays as it is."
        ),
    ] = None
    accent_color: Annotated[
        Color | None, Field(description="Of the bar's pages; empty: none of its own.")
    ] = None
    language: Annotated[
        Literal[Language, ""] | None,
        Field(description="That the bar writes its menu in; empty: it does not say."),
    ] = None


class LookAnswer(TypedDict):
    """How the bar looks; null is what it has not chosen. `accent_color` is `#rrggbb` in lower case,
    `language` the one of its menu (BCP 47). The logo may be transparent."""

    accent_color: str | None
    language: str | None
    logo: ImageAnswer | None
    photograph: ImageAnswer | None


class BarAnswer(TypedDict):
    """A bar, as everybody may see it. While its `ordering_state` is `paused` it takes no orders.

    Its business days begin at `day_begins_at`, HH:MM by its own clock: what is ordered before then
    counts to the day before. It is so since the business day `day_begins_from`, which may be
    tomorrow's; null: it never was otherwise.
    """

    id: str
    slug: str
    name: str
    currency: str
    timezone: str
    menu_version: int
    created_at: str
    ordering_state: OrderingState
    auto_accept: bool
    accept_within_s: int
    open_orders_max: int
    day_begins_at: str
    day_begins_from: str | None
    look: LookAnswer


class SlugAnswer(TypedDict):
    """A bar's name in addresses that was free a moment ago. Opening the bar takes it."""

    slug: str


class BarPage(TypedDict):
    """Bars by name."""

    items: list[BarAnswer]
    next_cursor: str | None


@router.on("POST /bars", "Open a bar", "The new bar", 409, 429, status=201, location="/bars/{id}")
async def create_bar(
    body: BarRequest, request: Request, caller: SignedIn, services: WithServices
) -> At[BarAnswer]:
    """For merchants. 409 `slug_taken`, 403 `merchant_required`."""
    limit_rate(request, "bars", caller)
    created = await services.bars.open(
        caller,
        name=body.name,
        slug=body.slug,
        currency=body.currency,
        timezone=body.timezone,
        day_begins_at=body.day_begins_at,
    )
    return At(await show_bar(created.value, services), created.index)


@router.on("GET /free-slug", "An address for a bar", "A slug that no bar has")
async def propose_slug(
    name: Annotated[Name, Query(description="Of the bar, or the slug that it would like.")],
    caller: SignedIn,
    intent: OwnRead,
    services: WithServices,
) -> At[SlugAnswer]:
    """What a bar of that name is called in addresses, in letters that any keyboard has:
    `a-ming-de-jiu-ba` for 阿明的酒吧. Where that is taken, a number follows."""
    del caller  # Whoever opens a bar is signed in; nobody else needs to know which are taken.
    proposed = await services.bars.addresses.propose(name, intent)
    return At(SlugAnswer(slug=proposed.value), proposed.index)


@router.on("GET /bars", "All bars", "A page of bars, by name")
async def list_bars(intent: PublicRead, page: Paging, services: WithServices) -> At[BarPage]:
    """Public."""
    found = await services.bars.page(intent, limit=page.limit, cursor=page.cursor)
    ids = [bar.id for bar in found.value.items]
    days = await services.bars.business_days_of(ids)
    looks = await services.looks.of(ids)
    return At(
        BarPage(
            items=[bar_answer(bar, days[bar.id], looks[bar.id]) for bar in found.value.items],
            next_cursor=found.value.next_cursor,
        ),
        found.index,
    )


@router.on("GET /bars/{bar}", "One bar", "The bar")
async def get_bar(bar: BarRef, intent: PublicRead, services: WithServices) -> At[BarAnswer]:
    """Public."""
    found = await services.bars.find(bar, intent)
    return At(await show_bar(found.value, services), found.index)


@router.on("PATCH /bars/{bar}", "Change how the bar works", "The bar as it is now")
async def update_bar(
    bar: BarRef, body: OrderingRequest, caller: SignedIn, intent: OwnRead, services: WithServices
) -> At[BarAnswer]:
    """The staff may pause and resume; all else is for owners: whether orders are accepted by
    themselves, how long they wait otherwise, when the bar's days begin, and how it looks."""
    if body.accent_color is not None or body.language is not None:
        await services.looks.change(
            caller, bar, intent, accent_color=body.accent_color, language=body.language
        )
    if body.day_begins_at is not None:
        await services.bars.set_day_begin(caller, bar, intent, body.day_begins_at)
    paused = None if body.ordering_state is None else body.ordering_state == "paused"
    changed = await services.bars.set_ordering(
        caller,
        bar,
        intent,
        is_paused=paused,
        accepts_at_once=body.auto_accept,
        accept_within_s=body.accept_within_s,
        open_orders_max=body.open_orders_max,
    )
    return At(await show_bar(changed.value, services), changed.index)


def ordering_state(bar: Bar) -> OrderingState:
    """Whether the bar takes orders."""
    return "paused" if bar.is_paused else "open"


async def show_bar(bar: Bar, services: Services) -> BarAnswer:
    """The same, with all that is known of the bar elsewhere."""
    days = await services.bars.business_days(bar.id)
    return bar_answer(bar, days, await services.looks.one(bar.id))


def bar_answer(bar: Bar, days: BusinessDays, look: BarLook) -> BarAnswer:
    """What everybody may see of a bar."""
    return {
        "id": bar.id,
        "slug": bar.slug,
        "name": bar.name,
        "currency": bar.currency,
        "timezone": bar.timezone,
        "menu_version": bar.menu_version,
        "created_at": time_answer(bar.created_at_ms),
        "ordering_state": ordering_state(bar),
        "auto_accept": bar.accepts_at_once,
        "accept_within_s": bar.accept_within_s,
        "open_orders_max": bar.open_orders_max,
        "day_begins_at": days.begins_at,
        "day_begins_from": days.from_day or None,
        "look": look_answer(look),
    }


def look_answer(look: BarLook) -> LookAnswer:
    """What everybody sees of it."""
    pictures = f"/bars/{look.bar_id}/pictures"
    return {
        "accent_color": look.accent_color or None,
        "language": look.language or None,
        "logo": picture_answer(f"{pictures}/logo", look.picture("logo")),
        "photograph": picture_answer(f"{pictures}/photograph", look.picture("photograph")),
    }
