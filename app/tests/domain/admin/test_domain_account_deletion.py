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


def delete_command(scene: BarScene, account_id: str, *bar_ids: str, password: str = HASH) -> object:
    return scene.command(
        DeleteAccount, actor_id=account_id, verified_password_hash=password, bar_ids=bar_ids
    )


def get_account(scene: BarScene, account_id: str) -> Account:
    row = find(scene.state, Account, account_id)
    assert row is not None
    return row


def stored_json(scene: BarScene) -> bytes:
    """Returns every stored row as JSON. Forgotten email claims are not stored."""
    rows = [row for row in scene.state.rows.values() if not _is_forgotten(row)]
    return msgspec.json.encode(rows)


def _is_forgotten(row: object) -> bool:
    return isinstance(row, NameClaim) and row.is_forgotten


def test_account_deletion_erases_personal_data_and_keeps_orders(scene: BarScene) -> None:
    ada = scene.register("ada@example.org")
    for name, agent in (("a", "Old Browser"), ("b", "Ada's Browser")):
        scene.accept(
            OpenSession,
            actor_id=ada,
            token_hash=name * 64,
            verified_password_hash=HASH,
            expires_at_ms=scene.at_ms + 2_000,
            user_agent=agent,
        )
    scene.accept(OfferSecondFactor, actor_id=ada, secret="JBSWY3DPEHPK3PXP")
    scene.accept(UpdateProfile, actor_id=ada, allergens=("lupin",))
    gin = scene.ingredient("Gin", "100")
    order = scene.order((scene.product(takes(gin, "50")), 1), actor_id=ada)
    personal = (b"ada@example.org", b"Ada", b"Browser", b"JBSWY3DPEHPK3PXP", b"lupin")
    assert all(word in stored_json(scene) for word in personal)
    scene.accepted(delete_command(scene, ada))
    assert not any(word in stored_json(scene) for word in personal)
    scene.move(order.id, "accepted", "preparing", "ready")
    assert scene.get_order(order.id).customer_id == ada
    assert scene.stock(gin) == (50, 0)


def test_deleted_account_cannot_sign_in_and_its_email_can_be_registered_again() -> None:
    scene = BarScene()
    ada = scene.register("ada@example.org")
    assert scene.refused(delete_command(scene, ada, password="old")).code == "password_wrong"
    scene.accepted(delete_command(scene, ada))
    for password in ("", HASH):
        signing_in = scene.command(
            OpenSession, actor_id=ada, token_hash="a" * 64, expires_at_ms=scene.at_ms * 2,
            verified_password_hash=password,
        )  # fmt: skip
        assert scene.refused(signing_in).code == "invalid_credentials"
        assert scene.refused(delete_command(scene, ada, password=password)).code == "password_wrong"
    late = scene.command(UpdateProfile, actor_id=ada, display_name="Ada")
    assert scene.refused(late).code == "account_not_found"
    assert scene.register("ada@example.org") != ada


def test_last_owner_of_a_bar_cannot_delete_their_account(scene: BarScene) -> None:
    refused = scene.refused(delete_command(scene, scene.merchant_id, scene.bar_id))
    assert refused.code == "last_owner"
    assert "Night Owl" in refused.detail
    invite = scene.command(InviteStaff, role="owner", code_hash="h", expires_at_ms=scene.at_ms * 2)
    scene.accepted(invite)
    scene.accept(JoinStaff, actor_id=scene.guest_id, code_hash="h")
    scene.accepted(delete_command(scene, scene.merchant_id, scene.bar_id))
    assert staff_role(scene.state, scene.bar_id, scene.merchant_id) == ""
    assert get_account(scene, scene.merchant_id).is_deleted


def test_order_in_flight_during_account_deletion_is_refused(scene: BarScene) -> None:
    ada = scene.register("ada@example.org")
    gin = scene.ingredient("Gin", "100")
    drink = scene.product(takes(gin, "50"))
    late = scene.place_command((drink, 1), actor_id=ada)
    scene.accepted(delete_command(scene, ada))
    assert scene.refused(late).code == "account_not_found"
    assert scene.stock(gin) == (100, 0)


@pytest.mark.parametrize("joins", ["by opening it", "by invitation"])
def test_account_deletion_is_stale_if_the_user_joined_a_bar_meanwhile(joins: str) -> None:
    scene = BarScene()
    ada = scene.register("ada@example.org", role="merchant")
    late = scene.command(
        DeleteAccount, actor_id=ada, verified_password_hash=HASH,
        account_version=get_account(scene, ada).version,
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
        scene.accept(JoinStaff, actor_id=ada, bar_id=bar_id, code_hash="h")
    refused = scene.refused(late)
    assert (refused.code, refused.current_version) == (
        "stale_version",
        get_account(scene, ada).version,
    )
    assert staff_role(scene.state, bar_id, ada)
