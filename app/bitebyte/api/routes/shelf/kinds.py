"""The staff route that lists the kinds that a recipe can ask for, such as gin."""

from typing import Annotated, NotRequired, TypedDict

from fastapi import Query

from bitebyte.api.http.deps import OwnRead, PinOrKey, WithServices
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.classics.library import Group, Kind, library
from bitebyte.classics.vocabulary import vocabulary
from bitebyte.domain.kernel.languages import Language
from bitebyte.service.inventory.recognised_kinds import RecognisedKinds
from bitebyte.service.kernel.reads import At

router = Routes("menu")


class KindAnswer(TypedDict):
    """A kind. `bottles` names those that a recipe line with this `id` as its `kind` would use, in
    order of preference. Close relatives, such as the vermouths, have the same `family`. The
    library's kinds have `usual_abv_permille` and, unless brands differ, `usual_allergens`."""

    id: str
    name: str
    base_unit: str
    group: Group | None
    bottles: list[str]
    family: NotRequired[str]
    usual_abv_permille: NotRequired[int]
    usual_allergens: NotRequired[list[str]]


class KindsAnswer(TypedDict):
    """The library's kinds, followed by the bar's own."""

    kinds: list[KindAnswer]


@router.on("GET /bars/{bar}/kinds", "List kinds of bottle", "The kinds")
async def list_kinds(
    bar: BarRef,
    caller: PinOrKey,
    intent: OwnRead,
    services: WithServices,
    language: Annotated[Language, Query(description="Language of the names.")] = "en",
) -> At[KindsAnswer]:
    """Lists what the `kind` of a recipe line can be."""
    found = await services.shelves.kinds(caller, bar, intent)
    linked = filter(found.value.on_label, found.value.own_kinds())
    names = dict.fromkeys((*library().kinds, *found.value.bottles, *linked))
    return found.to(
        lambda kinds: KindsAnswer(kinds=[_kind_answer(name, kinds, language) for name in names])
    )


def _kind_answer(name: str, kinds: RecognisedKinds, language: Language) -> KindAnswer:
    known, poured = library().kinds.get(name), kinds.on_label(name)
    answer: KindAnswer = {
        "id": name,
        "name": name if known is None else library().name_in(language, name),
        "base_unit": (known or (kinds.bottles.get(name) or poured)[0].ingredient).base_unit,
        "group": known and known.group,
        "bottles": [bottle.ingredient.name for bottle in poured],
    }
    if known is not None:
        answer["family"] = _family_of(known)
        answer["usual_abv_permille"] = known.abv_permille
        if known.allergens is not None:
            answer["usual_allergens"] = sorted({*known.allergens, *known.bottled_allergens})
    return answer


def _family_of(kind: Kind) -> str:
    family = vocabulary().families.get(kind.name)
    return family.kinds[0] if family else kind.split_from or kind.name
