"""Requests and responses for a product's details, serving hours, translations and image."""

from typing import Annotated, Literal, TypedDict

from msgspec.structs import replace
from pydantic import Field

from bitebyte.api.schemas.fields import Name, RequestModel
from bitebyte.api.schemas.menu.mentions import NotInDrink
from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, NAME_LENGTH_MAX, RECIPE_LINES_MAX
from bitebyte.domain.kernel.results import FieldError
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_details import (
    ABV_PERMILLE_MAX,
    HOURS_MAX,
    METHOD_LENGTH_MAX,
    PHOTO_CREDIT_LENGTH_MAX,
    SOURCE_LENGTH_MAX,
    TAG_LENGTH_MAX,
    TAGS_MAX,
    TRANSLATIONS_MAX,
    WORDS_LENGTH_MAX,
    DetailsChange,
    ProductDetails,
    QuotedFood,
    UnfinishedLine,
)
from bitebyte.domain.menu.product_image import ImageRef
from bitebyte.files.menus.details_text import DETAIL_FIELDS, clock_of, days_of, read_details
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.service.kernel.errors import Denied

AllergenName = Literal[
    "celery", "crustaceans", "eggs", "fish", "gluten", "lupin", "milk", "molluscs", "mustard",
    "nuts", "peanuts", "sesame", "soybeans", "sulphites",
]  # fmt: skip
"""Must match `allergens.ALLERGENS`."""
DayName = Literal["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
Clock = Annotated[str, Field(max_length=5, examples=["18:00"])]
Words = Annotated[str, Field(max_length=WORDS_LENGTH_MAX)]


class HoursRequest(RequestModel):
    """A time range in the bar's time zone. An end at or before the start falls on the next day."""

    days: Annotated[list[DayName], Field(min_length=1, max_length=7)]
    start: Annotated[Clock, Field(alias="from")]
    until: Clock


class TranslationRequest(RequestModel):
    """Name and description in another language."""

    locale: Annotated[str, Field(max_length=35, examples=["de", "zh-CN"])]
    name: Annotated[str, Field(min_length=1, max_length=NAME_LENGTH_MAX)]
    description: Annotated[str, Field(max_length=DESCRIPTION_LENGTH_MAX)] = ""


class UnfinishedLineRequest(RequestModel):
    """A recipe line to keep as text. To finish it, move it to `recipe` in the same request."""

    amount: Annotated[str, Field(max_length=NAME_LENGTH_MAX)] = ""
    ingredient: Name
    optional: bool = False
    garnish: bool = False

    def line(self) -> UnfinishedLine:
        return UnfinishedLine(self.amount, self.ingredient, self.optional, self.garnish)


class DetailsRequest(RequestModel):
    """Omitted fields are unchanged."""

    glass: Words | None = None
    method: Annotated[str, Field(max_length=METHOD_LENGTH_MAX)] | None = None
    garnish: (
        Annotated[
            Words,
            Field(
                description="Shown to staff. It does not affect stock. It has the allergens of the "
                "bar's ingredient of that name. Without one, anything but fruit, herbs and the "
                "like sets `allergens_incomplete`."
            ),
        ]
        | None
    ) = None
    abv_permille: (
        Annotated[
            int,
            Field(
                ge=0, le=ABV_PERMILLE_MAX, description="Alcohol by volume in tenths of a percent."
            ),
        ]
        | None
    ) = None
    tags: (
        Annotated[
            list[Annotated[str, Field(max_length=TAG_LENGTH_MAX)]], Field(max_length=TAGS_MAX)
        ]
        | None
    ) = None
    allergens: Annotated[list[AllergenName], Field(max_length=14)] | None = None
    hours: (
        Annotated[
            list[HoursRequest],
            Field(max_length=HOURS_MAX, description="Serving hours; empty for all day."),
        ]
        | None
    ) = None
    translations: Annotated[list[TranslationRequest], Field(max_length=TRANSLATIONS_MAX)] | None = (
        None
    )
    unfinished_lines: (
        Annotated[list[UnfinishedLineRequest], Field(max_length=RECIPE_LINES_MAX)] | None
    ) = None
    not_in_drink: NotInDrink | None = None
    source: (
        Annotated[
            str,
            Field(
                max_length=SOURCE_LENGTH_MAX,
                description="The recipe's author, book or web address. Shown to staff.",
            ),
        ]
        | None
    ) = None
    photo_credit: Annotated[str, Field(max_length=PHOTO_CREDIT_LENGTH_MAX)] | None = None

    def details(self) -> DetailsChange | None:
        """Returns the requested change, or None. Raises Denied `validation_failed`."""
        fields = self.model_dump(by_alias=True, include=set(DETAIL_FIELDS) - {"not_in_drink"})
        if "abv_permille" in self.model_fields_set and self.abv_permille is None:
            fields["abv_permille"] = "none"  # Null leaves only the lists and texts unchanged.
        lines = self.unfinished_lines
        try:
            change = read_details(fields, None if lines is None else [x.line() for x in lines])
        except DetailsError as error:
            raise Denied(
                "validation_failed",
                "A product detail is not valid.",
                errors=(FieldError(f"/{error.field}", str(error)),),
            ) from None
        if self.not_in_drink is not None:
            foods = dict.fromkeys(QuotedFood(food.name, food.quote) for food in self.not_in_drink)
            change = replace(change or DetailsChange(), not_in_drink=tuple(foods))
        return change


HoursAnswer = TypedDict("HoursAnswer", {"days": list[str], "from": str, "until": str})
"""A time range in the bar's time zone. Uses the functional syntax because `from` is a keyword."""


class TranslationAnswer(TypedDict):
    """Name and description in another language."""

    locale: str
    name: str
    description: str


class UnfinishedLineAnswer(TypedDict):
    """A recipe line whose amount is missing or could not be read, as written. It uses no stock,
    and leaves the drink's allergens incomplete and its cost unknown."""

    amount: str
    ingredient: str
    optional: bool
    garnish: bool


def unfinished_answer(line: UnfinishedLine) -> UnfinishedLineAnswer:
    return {
        "amount": line.amount,
        "ingredient": line.ingredient,
        "optional": line.is_optional,
        "garnish": line.is_garnish,
    }


class ImageAnswer(TypedDict):
    """URLs of the image in three sizes. `width` and `height` refer to the largest."""

    small: str
    medium: str
    large: str
    width: int
    height: int


def image_answer(product: Product) -> ImageAnswer | None:
    """Returns the image's URLs. They contain a content hash, so their content never changes."""
    return picture_answer(f"/products/{product.id}/image", product.image)


def picture_answer(path: str, image: ImageRef | None) -> ImageAnswer | None:
    """Returns the URLs of an image that is served under `path`."""
    if image is None:
        return None
    base = f"/api/v1{path}/{image.content_hash}"
    return {
        "small": f"{base}/small",
        "medium": f"{base}/medium",
        "large": f"{base}/large",
        "width": image.width,
        "height": image.height,
    }


def hours_answer(details: ProductDetails) -> list[HoursAnswer]:
    return [
        {
            "days": days_of(span),
            "from": clock_of(span.from_minute),
            "until": clock_of(span.until_minute),
        }
        for span in details.hours
    ]


def translations_answer(details: ProductDetails) -> list[TranslationAnswer]:
    return [
        {
            "locale": translation.locale,
            "name": translation.name,
            "description": translation.description,
        }
        for translation in details.translations
    ]
