"""Tests parsing and formatting of quantities, prices, names and IDs."""

import unicodedata
import uuid
from decimal import Decimal
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bitebyte.domain.kernel.currencies import EXPONENTS, UnknownCurrency, exponent, format_price
from bitebyte.domain.kernel.ids import derive_id, is_id
from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX, QUANTITY_BASE_MAX
from bitebyte.domain.kernel.names import TextError, clean_email, clean_slug, clean_text, fold
from bitebyte.domain.kernel.units import (
    UNITS,
    QuantityError,
    find_unit,
    format_amount,
    parse_quantity,
)
from bitebyte.files.money.decimal_numbers import decimal_sign_of
from bitebyte.files.money.prices import PriceError, parse_price

# Units


@pytest.mark.parametrize(
    ("amount", "unit", "base", "base_unit"),
    [
        ("45", "ml", 45_000, "ul"),
        ("22.5", "ml", 22_500, "ul"),
        ("1.5", "oz", 45_000, "ul"),
        ("2", "dashes", 1_800, "ul"),
        ("1", "Barspoon", 5_000, "ul"),
        ("0.7", "l", 700_000, "ul"),
        ("3", "leaves", 3_000, "mpc"),
        ("0.5", "piece", 500, "mpc"),
        ("1", "pcs", 1_000, "mpc"),
        ("10", "g", 10_000, "mg"),
        ("0.0005", "ml", 1, "ul"),
        ("0.0015", "ml", 2, "ul"),
        ("0.333333", "ml", 333, "ul"),
        (" 45 ", "ml", 45_000, "ul"),
        ("1000", "l", 1_000_000_000, "ul"),
    ],
)
def test_an_amount_becomes_base_units_exactly_or_rounded_half_up(
    amount: str, unit: str, base: int, base_unit: str
) -> None:
    quantity = parse_quantity(amount, unit)
    assert (quantity.base, quantity.base_unit) == (base, base_unit)
    assert quantity.amount == amount.strip()
    assert quantity.unit in UNITS


@pytest.mark.parametrize(
    "amount",
    ["", " ", "NaN", "inf", "1e3", "+1", "1,5", ".5", "5.", "1 000", "0x10", "١", "1_0", "--1",
     "1.0000001", "12345678901234", "½", "1\x00"],
)  # fmt: skip
def test_non_decimal_amount_is_refused_with_the_expected_format(amount: str) -> None:
    with pytest.raises(QuantityError, match="decimal number") as raised:
        parse_quantity(amount, "ml")
    assert raised.value.field == "amount"


def test_out_of_range_amount_is_refused_with_the_allowed_range() -> None:
    refused = {
        "-1": "not be negative",
        "0": "at least 0.001 ml",
        "0.0004": "at least",
        "1000000001": "at most 1000000000 ml",
    }
    for amount, allowed in refused.items():
        with pytest.raises(QuantityError, match=allowed):
            parse_quantity(amount, "ml")
    assert parse_quantity("0", "ml", allows_zero=True).base == 0
    assert parse_quantity("-1", "ml", allows_negative=True).base == -1_000
    with pytest.raises(QuantityError, match="at least"):
        parse_quantity("0.0004", "ml", allows_zero=True)


@pytest.mark.parametrize(
    ("unit", "hint"),
    [("shot", "no fixed size"), ("Bottles", "give the content"), ("part", "ml or oz"),
     ("", "one of ml"), ("furlong", "one of ml"), ("ML\x00", "one of ml")],
)  # fmt: skip
def test_an_unknown_unit_is_refused_with_a_hint(unit: str, hint: str) -> None:
    with pytest.raises(QuantityError, match=hint) as raised:
        parse_quantity("1", unit)
    assert raised.value.field == "unit"


def test_every_unit_is_found_in_any_case_and_in_the_plural() -> None:
    for code, unit in UNITS.items():
        assert find_unit(f" {code.upper()} ") is unit
    plurals = "dashes drops barspoons pieces slices wedges leaves sprigs twists pinches grams oz"
    for plural in plurals.split():
        find_unit(plural)


@given(st.integers(1, QUANTITY_BASE_MAX), st.sampled_from(["ml", "cl", "dl", "l", "mg", "g", "kg"]))
def test_amount_formatted_in_a_metric_unit_round_trips_exactly(base: int, unit: str) -> None:
    assert parse_quantity(format_amount(base, unit), unit).base == base


@given(st.integers(1, QUANTITY_BASE_MAX), st.sampled_from(sorted(UNITS)))
def test_amount_in_any_unit_round_trips_within_its_last_decimal(base: int, unit: str) -> None:
    text = format_amount(base, unit)
    last_decimal = UNITS[unit].base_units / 10**6
    if text != "0":
        read = parse_quantity(text, unit, allows_zero=True).base
        assert abs(read - base) <= max(0.5, last_decimal)
    assert format_amount(-base, unit) == (f"-{text}" if text != "0" else "0")


@given(st.text(max_size=20), st.text(max_size=10))
def test_any_input_gives_an_in_range_quantity_or_a_quantity_error(amount: str, unit: str) -> None:
    for unit_or_ml in (unit, "ml"):
        try:
            quantity = parse_quantity(amount, unit_or_ml)
        except QuantityError:
            continue
        assert 1 <= quantity.base <= QUANTITY_BASE_MAX


@given(st.decimals(min_value=0, max_value=10**6, places=6), st.sampled_from(sorted(UNITS)))
def test_unit_conversion_error_is_at_most_half_a_base_unit(amount: Decimal, unit: str) -> None:
    exact = Fraction(f"{amount:f}") * UNITS[unit].base_units
    try:
        base = parse_quantity(f"{amount:f}", unit, allows_zero=True).base
    except QuantityError:
        assert exact < Fraction(1, 2) or exact > QUANTITY_BASE_MAX
    else:
        assert abs(base - exact) <= Fraction(1, 2)


# Prices


@pytest.mark.parametrize(
    ("text", "currency", "minor"),
    [("12.50", "EUR", 1250), ("12.5", "EUR", 1250), ("12", "EUR", 1200), ("0", "EUR", 0),
     ("1200", "JPY", 1200), ("1.234", "KWD", 1234), (" 9.99 ", "USD", 999)],
)  # fmt: skip
def test_a_price_becomes_minor_units_of_its_currency(text: str, currency: str, minor: int) -> None:
    assert parse_price(text, currency) == minor


@pytest.mark.parametrize(
    ("text", "currency", "price"),
    [("1.999,00", "EUR", "1999.00"), ("€ 7", "EUR", "7.00"), ("12.50 EUR", "EUR", "12.50"),
     ("CHF 14.–", "CHF", "14.00"), ("CHF 1’250.50", "CHF", "1250.50"), ("12,50 €", "EUR", "12.50"),
     ("12€50", "EUR", "12.50"), ("1 250 Ft", "HUF", "1250.00"), ("1.250 Ft", "HUF", "1250.00"),
     ("$12", "USD", "12.00"), ("$12", "MXN", "12.00"), ("$.50", "USD", "0.50"),
     ("US$ 1,234.50", "USD", "1234.50"), ("１２．５０", "EUR", "12.50"),
     ("12\u00a0€", "EUR", "12.00"),
     ("kr. 45,-", "DKK", "45.00"), ("45:-", "SEK", "45.00"), ("₹1,00,000/-", "INR", "100000.00"),
     ("¥1,200", "JPY", "1200"), ("25.000đ", "VND", "25000"), ("Rp 35.000", "IDR", "35000.00"),
     ("12,500 DT", "TND", "12.500"), ("S/.12.50", "PEN", "12.50"),
     ("٥٠٫٢٥ د.إ.\u200f", "AED", "50.25"),
     ("1.250E+01", "EUR", "12.50"), ("12.5000", "EUR", "12.50"), ("0.500", "EUR", "0.50")],
)  # fmt: skip
def test_prices_in_local_formats_are_parsed(text: str, currency: str, price: str) -> None:
    assert format_price(parse_price(text, currency), currency) == price


@pytest.mark.parametrize(
    ("text", "currency", "message"),
    [("1.234", "EUR", "`1.234` could be 1234 or 1.234 EUR: write `1234` or `1.23`"),
     ("$1,234", "USD", "could be 1234 or 1.234"), ("12.500 €", "EUR", "write `12500` or `12.50`"),
     ("$5", "EUR", "in another currency"), ("12 EUR", "USD", "is in EUR"), ("£3", "EUR", "in EUR"),
     ("-1", "EUR", "negative"), ("0.001", "EUR", "2 digits"), ("1.5", "JPY", "0 digits"),
     ("12. Mai", "EUR", "a date that a spreadsheet made"), ("12.05.2026", "EUR", "a date"),
     ("12⁵⁰", "EUR", "without"), ("12½", "EUR", "without"), ("350p", "GBP", "without"),
     ("12 50", "EUR", "price"), ("7-9", "EUR", "price"), ("7/9", "EUR", "price"),
     ("1.2E+03", "EUR", "price"), ("", "EUR", "price"), ("NaN", "EUR", "price"),
     ("1e3", "EUR", "price"), ("10000000.01", "EUR", "at most"), ("1" * 5000, "EUR", "price")],
)  # fmt: skip
def test_bad_price_is_refused_with_the_reason(text: str, currency: str, message: str) -> None:
    with pytest.raises(PriceError, match=message):
        parse_price(text, currency)


def test_other_prices_in_a_file_resolve_an_ambiguous_decimal_separator() -> None:
    german, english = ["7,50", "1.234", "12"], ["7.50", "1,234", "12"]
    assert parse_price("1.234", "EUR", decimal_sign=decimal_sign_of(german)) == 123_400
    assert parse_price("1,234", "EUR", decimal_sign=decimal_sign_of(english)) == 123_400
    with pytest.raises(PriceError, match="2 digits"):
        parse_price("1.234", "EUR", decimal_sign=decimal_sign_of(english))
    assert decimal_sign_of(german + english) == ""
    assert decimal_sign_of(["1.234", "5.678", "12", "free"]) == ""


@given(st.integers(0, PRICE_MINOR_MAX), st.sampled_from(sorted(EXPONENTS)))
def test_every_formatted_price_round_trips(minor: int, currency: str) -> None:
    assert parse_price(format_price(minor, currency), currency) == minor


def test_only_current_currency_codes_have_an_exponent() -> None:
    assert (exponent("EUR"), exponent("JPY"), exponent("BHD")) == (2, 0, 3)
    assert all(len(code) == 3 and code.isupper() for code in EXPONENTS)
    for unknown in ("", "eur", "XAU", "DEM", "EURO"):
        with pytest.raises(UnknownCurrency):
            exponent(unknown)


# Names


def test_name_folding_ignores_case_whitespace_and_normal_form() -> None:
    assert fold(" Crème  de\tMENTHE ") == fold("cre\u0300me de menthe")
    assert fold("STRASSE") == fold("Straße")
    assert fold("Gin") != fold("Rum")


@given(st.text(alphabet=st.characters(exclude_categories=["Cs"])))
def test_name_folding_is_idempotent(text: str) -> None:
    assert fold(fold(text)) == fold(text)


@pytest.mark.parametrize(
    ("text", "message"),
    [("", "empty"), ("   ", "empty"), ("\u200b", "empty"), ("a\x00b", "U\\+0000"),
     ("a\nb", "control"), ("a\ud800", "surrogate"), ("abc\u202edef", "direction"),
     ("a\u2028b", "line separator"), ("x" * 21, "at most 20"), ("\x7f", "control"),
     ("a\U000e0fffb", "not assigned")],
)  # fmt: skip
def test_empty_overlong_or_unprintable_text_is_refused(text: str, message: str) -> None:
    with pytest.raises(TextError, match=message):
        clean_text(text, length_max=20)


def test_text_is_normalised_and_trimmed_and_keeps_newlines_if_allowed() -> None:
    assert clean_text("  Pin\u0303a  ", length_max=4) == "Piña"
    assert clean_text("a\r\nb\tc", length_max=9, allows_newlines=True) == "a\nb\tc"
    assert clean_text(" ", length_max=1, is_empty_allowed=True) == ""
    assert clean_text("👩‍🍳 シェフ", length_max=10) == "👩‍🍳 シェフ"


@given(st.text(max_size=30))
def test_clean_text_is_bounded_normalised_and_idempotent(text: str) -> None:
    try:
        cleaned = clean_text(text, length_max=20)
    except TextError:
        return
    assert cleaned
    assert len(cleaned) <= 20
    assert unicodedata.is_normalized("NFC", cleaned)
    assert clean_text(cleaned, length_max=20) == cleaned
    assert cleaned.encode()


def test_invalid_slugs_and_email_addresses_are_refused() -> None:
    assert clean_slug("night-owl-2") == "night-owl-2"
    for wrong in ("ab", "Night", "a b", "-ab", "ab-", "a--b", "x" * 41, "", "näh",
                  "0199c82c-c000-7000-8000-000000000001"):  # fmt: skip
        with pytest.raises(TextError):
            clean_slug(wrong)
    assert clean_email(" Ada@Example.ORG ") == "ada@example.org"
    for wrong in ("", "ada", "@x.org", "a@", "a@b@c", "a b@c.org", "a@.org", "a@b..c", "a@b\x00",
                  "x" * 65 + "@example.org", "a@" + "x" * 260):  # fmt: skip
        with pytest.raises(TextError):
            clean_email(wrong)


# Ids


@given(st.uuids(version=4), st.integers(0, 10_000))
def test_derived_ids_are_uuids_of_version_7_with_the_time_of_the_command(
    command_uuid: uuid.UUID, n: int
) -> None:
    command_id = str(command_uuid)
    derived = uuid.UUID(derive_id(command_id, n))
    assert derived.version == 7
    assert derived.variant == uuid.RFC_4122
    assert str(derived) == derive_id(command_id, n)
    assert str(derived)[:13] == command_id[:13]
    assert is_id(str(derived))


def test_derived_ids_differ_by_command_and_number() -> None:
    ids = {derive_id(f"0199c82c-c000-7000-8000-{c:012x}", n) for c in range(50) for n in range(50)}
    assert len(ids) == 2_500


@pytest.mark.parametrize(
    "text",
    ["", "x", "0199C82C-C000-7000-8000-000000000001", "0199c82cc00070008000000000000001",
     "0199c82c-c000-7000-8000-00000000000g", "0199c82c-c000-7000-8000-000000000001\n"],
)  # fmt: skip
def test_is_id_rejects_non_canonical_uuids(text: str) -> None:
    assert not is_id(text)
