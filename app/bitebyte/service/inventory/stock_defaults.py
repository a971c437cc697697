"""The pack size and alert level of an ingredient for which the bar has entered none."""

from typing import Final

from bitebyte.classics.brands import identify
from bitebyte.classics.library import Kind
from bitebyte.classics.packs import BOTTLE, Pack, usual_pack
from bitebyte.domain.inventory.ingredient_details import (
    IngredientDetails,
    UnitConversion,
    parse_conversion,
    spelled_unit,
)
from bitebyte.domain.kernel.units import (
    KNOWN_UNITS,
    MILLIONTHS,
    UNITS,
    Quantity,
    divide_half_up,
    format_amount,
)

_PIECE: Final = UNITS["piece"].base_units
_PIECES_BOUGHT: Final = 6
"""Nobody buys one orange at a time."""

_UNKNOWN_THRESHOLD_BASE: Final = {"ul": 175_000, "mg": 100_000, "mpc": 3_000}
"""A quarter of a bottle, 100 g or three pieces."""

_POURED_LONG: Final = frozenset({"mixers", "wine"})
"""The groups of which one drink can take most of a small bottle."""


def pack_of(
    name: str, base_unit: str, details: IngredientDetails | None, timezone: str
) -> Pack | None:
    """Returns the bar's own bottle or pack, or else the usual one. The bottle comes first, because
    a bar that buys by the case still opens one bottle at a time."""
    kind = _kind_of(name, base_unit)
    usual = None if kind is None else usual_pack(kind, timezone)
    own = None if details is None else own_pack(details)
    if own is None:
        return usual
    if usual is not None and usual.unit == own.unit:
        return own._replace(bought=usual.bought)
    is_piece = base_unit == "mpc" and own.size_base <= _PIECE
    return own._replace(bought=_PIECES_BOUGHT) if is_piece else own


def own_pack(details: IngredientDetails) -> Pack | None:
    for one in details.conversions:
        if one.unit == BOTTLE:
            size_base = divide_half_up(one.base * MILLIONTHS, one.amount_millionths)
            return Pack(BOTTLE, max(size_base, 1))
    if details.pack_unit is None or details.pack_base is None:
        return None
    return Pack(spelled_unit(details.pack_unit), details.pack_base)


def with_usual_bottle(
    name: str, base_unit: str, conversions: tuple[UnitConversion, ...], timezone: str
) -> tuple[UnitConversion, ...]:
    """Adds the bottle in which stock levels show an ingredient that has no units of its own."""
    pack = None if conversions else pack_of(name, base_unit, None, timezone)
    if pack is None or pack.unit != BOTTLE:
        return conversions
    size = format_amount(pack.size_base, "ml")
    return (parse_conversion("1", BOTTLE, size, "ml", base_unit=base_unit),)


def default_threshold(
    name: str,
    unit: str,
    details: IngredientDetails | None,
    timezone: str,
    kind: Kind | None = None,
) -> Quantity:
    """Returns the alert level of an ingredient that no drink uses: a quarter of what is bought at
    once, or half for a mixer. It is rounded up to a whole `unit`, the ingredient's stock unit.
    `kind` overrules the one that the name gives."""
    base_unit = UNITS[unit].base_unit
    pack, kind = pack_of(name, base_unit, details, timezone), kind or _kind_of(name, base_unit)
    if pack is None:
        base = _UNKNOWN_THRESHOLD_BASE[base_unit]
    else:
        bought = pack.size_base * pack.bought
        if kind and kind.group in _POURED_LONG and (usual := usual_pack(kind, timezone)):
            bought = max(bought, usual.size_base * usual.bought)
        base = max(bought // (2 if kind and kind.group == "mixers" else 4), 1)
    if UNITS[unit].base_units > base:
        unit = KNOWN_UNITS[base_unit]  # 175 ml, not 1 l.
    step = UNITS[unit].base_units
    base = -(-base // step) * step
    return Quantity(format_amount(base, unit), unit, base, base_unit)


def _kind_of(name: str, base_unit: str) -> Kind | None:
    found = identify(name)
    return found.kind if found is not None and found.kind.base_unit == base_unit else None
