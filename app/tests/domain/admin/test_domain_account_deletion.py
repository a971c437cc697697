"""Who deletes their account is gone from the state; what they did stays, without a name."""

import msgspec
import pytest
from bar_scene import BarScene, takes

from bitebyte.domain.accounts.account import Account, UpdateProfile
from bitebyte.domain.accounts.second_factor import OfferSecondFactor
from bitebyte.domain.accounts.sessions import OpenSession
from bitebyte.domain.bars.membership import staff_role
from bitebyte.domain.bars.staff import InviteStaff, JoinStaff
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.domain.kernel.view import find
from bitebyte.domain.legacy.commands import CreateBar, DeleteAccount

HASH = "$argon2id$"


def deleting(scene: BarScene, account_id: str, *bar_ids: str, password: str = HASH) -> object:
    return scene.command(
        DeleteAccount, actor_id=account_id, verified_password_hash=password, bar_ids=bar_ids
    )


def known(scene: BarScene, account_id: str) -> Account:
    row = find(scene.state, Account, account_id)
    assert row is not None
    return row


def known_of(scene: BarScene) -> bytes:
    """All that is stored. A forgotten address is not."""
    rows = [row for row in scene.state.rows.values() if not _is_forgotten(row)]
    return msgspec.json.encode(rows)


def _is_forgotten(row: object) -> bool:
    return isinstance(row, NameClaim) and row.is_forgotten


def test_nothing_that_says_who_somebody_was_is_left() -> None:
    scene = BarScene()
    ada = scene.register("ada@example.org")
    for name, agent in (("a", "Old Browser"), ("b", "Ada's Browser")):
        scene.accepted(
            scene.command(
                OpenSession, actor_id=ada, token_hash=name * 64, verified_password_hash=HASH,
                expires_at_ms=scene.at_ms + 2_000, user_agent=agent,
            )
        )  # fmt: skip
    scene.accepted(scene.command(OfferSecondFactor, actor_id=ada, secret="JBSWY3DPEHPK3PXP"))
    scene.accepted(scene.command(UpdateProfile, actor_id=ada, allergens=("lupin",)))
    gin = scene.ingredient("Gin", "100")
    order = scene.order((scene.product(takes(gin, "50")), 1), actor_id=ada)
    personal = (b"ada@example.org", b"Ada", b"Browser", b"JBSWY3DPEHPK3PXP", b"lupin")
    assert all(word in known_of(scene) for word in personal)
    scene.accepted(deleting(scene, ada))
    assert not any(word in known_of(scene) for word in personal)
    scene.move(order.id, "accepted", "preparing", "ready")
    assert scene.get_order(order.id).customer_id == ada
    assert scene.stock(gin) == (50, 0)


def test_a_deleted_account_opens_nothing_and_its_address_is_free() -> None:
    scene = BarScene()
    ada = scene.register("ada@example.org")
    assert scene.refused(deleting(scene, ada, password="old")).code == "password_wrong"
    scene.accepted(deleting(scene, ada))
    for password in ("", HASH):
        signing_in = scene.command(
            OpenSession, actor_id=ada, token_hash="a" * 64, expires_at_ms=scene.at_ms * 2,
            verified_password_hash=password,
        )  # fmt: skip
        assert scene.refused(signing_in).code == "invalid_credentials"
        assert scene.refused(deleting(scene, ada, password=password)).code == "password_wrong"
    late = scene.command(UpdateProfile, actor_id=ada, display_name="Ada")
    assert scene.refused(late).code == "account_not_found"
    assert scene.register("ada@example.org") != ada


def test_a_bar_keeps_an_owner() -> None:
    scene = BarScene()
    refused = scene.refused(deleting(scene, scene.merchant_id, scene.bar_id))
    assert refused.code == "last_owner"
    assert "Night Owl" in refused.detail
    invite = scene.command(
        InviteStaff, bar_id=scene.bar_id, role="owner", code_hash="h",
        expires_at_ms=scene.at_ms * 2,
    )  # fmt: skip
    scene.accepted(invite)
    scene.accepted(
        scene.command(JoinStaff, actor_id=scene.guest_id, bar_id=scene.bar_id, code_hash="h")
    )
    scene.accepted(deleting(scene, scene.merchant_id, scene.bar_id))
    assert staff_role(scene.state, scene.bar_id, scene.merchant_id) == ""
    assert known(scene, scene.merchant_id).is_deleted


def test_an_order_that_was_on_its_way_when_the_account_was_deleted_is_refused() -> None:
    scene = BarScene()
    ada = scene.register("ada@example.org")
    gin = scene.ingredient("Gin", "100")
    drink = scene.product(takes(gin, "50"))
    late = scene.place_command((drink, 1), actor_id=ada)
    scene.accepted(deleting(scene, ada))
    assert scene.refused(late).code == "account_not_found"
    assert scene.stock(gin) == (100, 0)


@pytest.mark.parametrize("joins", ["by opening it", "by invitation"])
def test_a_bar_that_somebody_joins_while_their_account_is_deleted_is_not_missed(joins: str) -> None:
    scene = BarScene()
    ada = scene.register("ada@example.org", role="merchant")
    late = scene.command(
        DeleteAccount, actor_id=ada, verified_password_hash=HASH,
        account_version=known(scene, ada).version,
    )  # fmt: skip
    if joins == "by opening it":
        opening = scene.command(
            CreateBar, actor_id=ada, name="Ada's", slug="adas", currency="EUR", timezone="UTC"
        )
        bar_id = opening.id
        scene.accepted(opening)
    else:
        bar_id = scene.bar_id
        invite = scene.command(
            InviteStaff, bar_id=bar_id, role="bartender", code_hash="h",
            expires_at_ms=scene.at_ms * 2,
        )  # fmt: skip
        scene.accepted(invite)
        scene.accepted(scene.command(JoinStaff, actor_id=ada, bar_id=bar_id, code_hash="h"))
    refused = scene.refused(late)
    assert (refused.code, refused.current_version) == ("stale_version", known(scene, ada).version)
    assert staff_role(scene.state, bar_id, ada)
