"""Owner routes for To check: the ranked questions, and the answers about bottles."""

from typing import Annotated, Literal, NotRequired, TypedDict

from fastapi import Query
from pydantic import Field

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.idempotency import RequiredAccountKey
from bitebyte.api.http.rendering import rendered
from bitebyte.api.http.response_types import NoContent
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.routes.inventory.ingredients import DeclarationRequest
from bitebyte.api.routes.shelf.kind_review import KindReviewAnswer, review_answer
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Id, Name, RequestModel
from bitebyte.api.schemas.menu.mentions import UncheckedMentionsAnswer, mentions_answer
from bitebyte.api.schemas.menu.sizes import SizesAnswer, sizes_answer
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BAR_BOTTLES_MAX
from bitebyte.domain.kernel.languages import Language
from bitebyte.domain.shelf.kind_changes import LabelChange
from bitebyte.service.inventory.purchases import name_in
from bitebyte.service.kernel.reads import At
from bitebyte.service.shelf.allergen_check import MentionCheck
from bitebyte.service.shelf.bottle_answers import BottleAnswer
from bitebyte.service.shelf.bottle_questions import BottleQuestion
from bitebyte.service.shelf.duplicates import Duplicate
from bitebyte.service.shelf.kind_review import KindReview
from bitebyte.service.shelf.question_ranking import Question, QuestionType, RankedQuestions
from bitebyte.service.shelf.size_questions import SizeQuestion

router = Routes("menu")


class BottleOfferAnswer(TypedDict):
    """A name that recipes use, and the number of drinks that lack nothing else. The bottle may
    count as it (`POST /bars/{bar}/shelf/counts-as`), or it can be made from the bottle (add it to
    the shelf)."""

    type: Literal["counts_as", "made_from"]
    ingredient_id: str
    name: str
    on_sale_count: int


class BottleQuestionAnswer(TypedDict):
    """An ingredient's declared ABV and allergens, or else the usual ones of its kind, which are
    model-labelled and count only once they are sent as an answer. Null if there are none.
    `has_own_abv` and `is_declared`: the ABV, or the allergens, do not come from the kind.
    `has_label` is false for fresh produce. `is_usual`: this is a whole answer for a name that the
    catalogue knows word for word, so it can be accepted together with others.

    With `asks_kind`, `kind` is only the likeliest one, if any. Without `asks_label`, only the
    `offers` are open. A garnish that is no ingredient yet has no `ingredient_id`: answer for it
    with the mode `garnish` of `POST /bars/{bar}/shelf/additions`."""

    ingredient_id: str | None
    name: str
    version: int
    abv_permille: int | None
    abv_is_estimate: bool
    typical_allergens: list[str] | None
    has_label: bool
    is_usual: bool
    base_unit: str
    has_own_abv: bool
    is_declared: bool
    kind: str | None
    kind_name: str | None
    asks_kind: bool
    asks_label: bool
    offers: list[BottleOfferAnswer]


class AskedIngredientAnswer(TypedDict):
    """An ingredient that a question is about."""

    ingredient_id: str
    name: str


class DuplicateAnswer(AskedIngredientAnswer):
    """An ingredient that seems to be the same product as the older `into`, and can be merged."""

    into: AskedIngredientAnswer


class SizeQuestionAnswer(TypedDict):
    """A drink at `version`. Save `suggested` as its `sizes` to accept them; they may measure only
    the ingredient `measured_name`. Null means that sizes with different prices pour the same."""

    product_id: str
    name: str
    version: int
    suggested: SizesAnswer | None
    measured_name: str | None


class ToCheckItemAnswer(TypedDict):
    """One question. `on_sale_count` drinks can go on sale with its answer, and filters hide
    `hidden_count` drinks until then. It has the field that its `type` names, or `ingredients`:

    - `review`: the finer and newly known kinds for a home bar from an earlier release.
    - `bottle`: the kind or the label of an ingredient or a garnish.
    - `mention`: a drink whose texts name a food that its lines lack.
    - `duplicate`: a product that is on the shelf twice.
    - `size`: a drink whose sizes may pour the wrong amounts.
    - `unchecked`: `ingredients` that drinks are sold with, although only recipes name them.
    - `uncounted`: the tracked `ingredients`, if none has stock.
    - `untracked`: `ingredients` that could be tracked in their usual size."""

    type: QuestionType
    on_sale_count: int
    hidden_count: int
    review: NotRequired[KindReviewAnswer]
    bottle: NotRequired[BottleQuestionAnswer]
    mention: NotRequired[UncheckedMentionsAnswer]
    duplicate: NotRequired[DuplicateAnswer]
    size: NotRequired[SizeQuestionAnswer]
    ingredients: NotRequired[list[AskedIngredientAnswer]]


class ToCheckAnswer(TypedDict):
    """The rows, starting with the one that changes the most drinks. `hidden_drink_count` is the
    number of drinks on sale that allergy filters hide until all are answered."""

    items: list[ToCheckItemAnswer]
    count: int
    hidden_drink_count: int


class BottleAnswerRequest(DeclarationRequest):
    """Replaces the declaration of the ingredient at `version`. `kind` becomes its kind, as a name
    does in `POST /bars/{bar}/shelf/counts-as`. An empty one says that it is like no other bottle.
    The ABV is the bottle's own unless `abv_is_estimate` is true."""

    ingredient_id: Id
    version: Annotated[int, Field(ge=0, lt=2**63)]
    kind: Name | Literal[""] | None = None


class BottleAnswersRequest(RequestModel):
    """At most one answer for each ingredient. The suggested allergens of a name that the catalogue
    does not know word for word must be the only answer in their request."""

    items: Annotated[list[BottleAnswerRequest], Field(min_length=1, max_length=BAR_BOTTLES_MAX)]


@router.on("GET /bars/{bar}/shelf/to-check", "List the open questions", "The questions, ranked")
async def list_to_check(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    language: Annotated[Language, Query(description="Language of the kinds' names.")] = "en",
) -> At[ToCheckAnswer]:
    """Owners only. A bottle is asked about if it has no kind, or if its answer changes a drink that
    is on sale or lacks only one name. A name that keeps its drinks off sale is no question."""
    found = await services.shelves.questions(caller, bar, intent)
    return await rendered(found, _list_answer, language)


@router.on("POST /bars/{bar}/shelf/to-check/answers", "Answer for bottles", "Saved", 409, 412)
async def answer_to_check(
    bar: BarRef,
    body: BottleAnswersRequest,
    caller: PinOrKey,
    services: WithServices,
    idempotency_key: RequiredAccountKey,
) -> NoContent:
    """Owners only. Atomic. Undo it with `POST /bars/{bar}/shelf/counts-as/undo`."""
    answers = list(map(_read_answer, body.items))
    index = await services.kind_changes.answer(
        caller, bar, answers, idempotency_key=idempotency_key
    )
    return NoContent(index=index)


def _read_answer(item: BottleAnswerRequest) -> BottleAnswer:
    allergens = None if item.allergens is None else tuple(item.allergens)
    label = LabelChange(
        item.ingredient_id, item.version, item.abv_permille, bool(item.abv_is_estimate), allergens
    )
    return BottleAnswer(label, item.kind)


def _list_answer(ranked: RankedQuestions, language: Language) -> ToCheckAnswer:
    return {
        "items": [_item_answer(question, language) for question in ranked.questions],
        "count": len(ranked.questions),
        "hidden_drink_count": ranked.hidden_count,
    }


def _item_answer(question: Question, language: Language) -> ToCheckItemAnswer:
    answer = copy_fields(ToCheckItemAnswer, question)
    match question.subject:
        case KindReview() as review:
            answer["review"] = review_answer(review, language)
        case BottleQuestion() as bottle:
            answer["bottle"] = _bottle_answer(bottle, language)
        case MentionCheck() as mention:
            answer["mention"] = mentions_answer(mention)
        case Duplicate(ingredient=row, into=into):
            answer["duplicate"] = {**_asked_answer(row), "into": _asked_answer(into)}
        case SizeQuestion(product=product, suggested=sizes, measured_name=measured_name):
            answer["size"] = {
                "product_id": product.id,
                "name": product.name,
                "version": product.version,
                "suggested": sizes and sizes_answer(product, sizes),
                "measured_name": measured_name,
            }
        case views:
            answer["ingredients"] = [_asked_answer(view.ingredient) for view in views]
    return answer


def _asked_answer(row: Ingredient) -> AskedIngredientAnswer:
    return {"ingredient_id": row.id, "name": row.name}


def _bottle_answer(question: BottleQuestion, language: Language) -> BottleQuestionAnswer:
    kind, view, label = question.kind, question.view, question.label
    return {
        **copy_fields(BottleQuestionAnswer, question, label, view.ingredient),
        "ingredient_id": view.ingredient.id or None,
        "typical_allergens": None if label.allergens is None else list(label.allergens),
        "has_own_abv": view.abv_permille is not None and not label.abv_is_estimate,
        "is_declared": view.allergens is not None,
        "kind": kind or None,
        "kind_name": name_in(language, kind) or None,
        "offers": [
            {
                "type": offer.type,
                "ingredient_id": offer.named.ingredient.id,
                "name": offer.named.ingredient.name,
                "on_sale_count": len(offer.drink_ids),
            }
            for offer in question.offers
        ],
    }
