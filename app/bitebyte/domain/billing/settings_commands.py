"""Commands with which an owner changes the bar's billing settings."""

from typing import Final

from msgspec.structs import replace

from bitebyte.domain.billing.amounts import PPM
from bitebyte.domain.billing.settings import (
    CASH_STEP_MINOR_MAX,
    RULES_MAX,
    TAXES_MAX,
    TabSettings,
    Terms,
)
from bitebyte.domain.billing.tab_writer import TabWriter, expect, expect_within
from bitebyte.domain.billing.till_requests import (
    EMPTY_TILL_REQUEST,
    TillRequest,
    audit,
    till_handler,
)
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX
from bitebyte.domain.kernel.optional_fields import to_json
from bitebyte.domain.kernel.results import Refusal


class SetTabTerms(Command[TabSettings], frozen=True, gc=False, tag="set_tab_terms", kw_only=True):
    """Replaces the bar's billing terms. Refusals: stale_version."""

    request: TillRequest = EMPTY_TILL_REQUEST
    terms: Terms
    expected_version: int | None = None


class SetPaymentProvider(
    Command[TabSettings], frozen=True, gc=False, tag="set_payment_provider", kw_only=True
):
    """Sets the payment provider, or removes it if all fields are empty. The fields change together,
    so that a secret is never sent to a URL other than the one it was entered with."""

    request: TillRequest = EMPTY_TILL_REQUEST
    provider: str = ""
    url: str = ""
    secret: str = ""


def set_tab_terms(books: TabWriter, command: SetTabTerms) -> TabSettings:
    """Sets the terms for future charges. Turning tabs off does not close open ones."""
    before, terms = books.settings, command.terms
    if command.expected_version not in {None, before.version}:
        raise Refusal("stale_version", "The settings have changed since you read them.")
    _check(terms, books.bar.currency)
    settings = replace(before, terms=terms, version=before.version + 1)
    books.changes.put(settings)
    books.changes.emit("tab_settings.changed", books.bar_id, {}, is_public=True)
    changed = {
        name: (_text(getattr(before.terms, name)), _text(getattr(terms, name)))
        for name in terms.__struct_fields__
        if getattr(before.terms, name) != getattr(terms, name)
    }
    audit(books, command, settings, 0, **changed)
    return settings


def _text(value: object) -> str:
    return value if isinstance(value, str) else to_json(value).decode()


def _check(terms: Terms, currency: str) -> None:
    expect_within(terms.cash_step_minor, "/cash_step_minor", 1, CASH_STEP_MINOR_MAX)
    expect(not terms.iban or currency == "EUR", "/iban", "is for bars that charge in EUR")
    expect(not terms.upi_id or currency == "INR", "/upi_id", "is for bars that charge in INR")
    classes = [one.name for one in terms.tax_classes]
    _expect_names(classes, "/tax_classes", RULES_MAX)
    _expect_names([one.name for one in terms.deposits], "/deposits", RULES_MAX)
    for index, tax_class in enumerate(terms.tax_classes):
        pointer = f"/tax_classes/{index}/taxes"
        _expect_names([tax.name for tax in tax_class.taxes], pointer, TAXES_MAX)
        for place, tax in enumerate(tax_class.taxes):
            expect_within(tax.rate_ppm, f"{pointer}/{place}/rate_ppm", 0, PPM)
    for index, deposit in enumerate(terms.deposits):
        expect_within(deposit.price_minor, f"/deposits/{index}/price_minor", 1, PRICE_MINOR_MAX)
        expect(
            deposit.tax_class in {"", *classes},
            f"/deposits/{index}/tax_class",
            "must be the name of a tax class, or empty",
        )


def _expect_names(names: list[str], pointer: str, most: int) -> None:
    is_sound = all(names) and len(set(names)) == len(names) <= most
    expect(is_sound, pointer, f"must be at most {most}, each with a name of its own")


def set_payment_provider(books: TabWriter, command: SetPaymentProvider) -> TabSettings:
    settings = replace(
        books.settings,
        provider=command.provider,
        provider_url=command.url,
        provider_secret=command.secret,
    )
    books.changes.put(settings)
    books.changes.emit("tab_settings.changed", books.bar_id, {}, is_public=True)
    audit(books, command, settings, 0, provider=(books.settings.provider, command.provider))
    return settings


HANDLERS: Final = (
    till_handler(SetTabTerms, set_tab_terms, "owner"),
    till_handler(SetPaymentProvider, set_payment_provider, "owner"),
)
