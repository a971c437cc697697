"""Staff routes that change many products at once."""

from typing import Annotated, TypedDict

from pydantic import Field

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.menu.products import ProductAnswer, StatusName, product_answer
from bitebyte.api.schemas.fields import Id, RequestModel, Section
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu.bulk_commands import BULK_PRODUCTS_MAX
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.reads import At

router = Routes("menu")


class ProductsPatch(RequestModel):
    """The products to change, and their new `status`, `section` or both."""

    product_ids: Annotated[list[Id], Field(min_length=1, max_length=BULK_PRODUCTS_MAX)]
    status: StatusName | None = None
    section: Section | None = None


class UpdatedProductsAnswer(TypedDict):
    """The products that the request named, in the order of the menu."""

    items: list[ProductAnswer]


@router.on("PATCH /bars/{bar}/products", "Show, hide or move products", "The updated products")
async def update_products(
    bar: BarRef, body: ProductsPatch, caller: PinOrKey, intent: OwnRead, services: WithServices
) -> At[UpdatedProductsAnswer]:
    """Atomic and idempotent. All other fields stay as they are. Bartenders can change only the
    fields in `x-bartender-product-fields`. 422 `invalid_product` if a product without a price would
    become active."""
    if body.status is None and body.section is None:
        raise Denied(
            "validation_failed",
            "The request names nothing to change.",
            errors=(FieldError("/status", "is required unless `section` is set"),),
        )
    updated = await services.products.update_many(
        caller, bar, intent, tuple(body.product_ids), status=body.status, section=body.section
    )
    return updated.to(lambda sold: UpdatedProductsAnswer(items=list(map(product_answer, sold))))
