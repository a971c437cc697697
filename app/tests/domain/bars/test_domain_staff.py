from bar_scene import BarScene

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import staff_role
from bitebyte.domain.bars.staff import InviteStaff, JoinStaff, Staff, WithdrawInvitation
from bitebyte.domain.kernel.limits import STAFF_MAX
from bitebyte.domain.legacy.commands import ChangeStaff

CODE_HASH = "c" * 64
LIFETIME_MS = 60_000


def invite(scene: BarScene, role: str = "bartender", code_hash: str = CODE_HASH) -> InviteStaff:
    return scene.command(
        InviteStaff, role=role, code_hash=code_hash, expires_at_ms=scene.at_ms + LIFETIME_MS
    )


def join(scene: BarScene, actor_id: str) -> JoinStaff:
    return scene.command(JoinStaff, actor_id=actor_id, code_hash=CODE_HASH)


def change(scene: BarScene, account_id: str, role: str, *, actor_id: str = "") -> ChangeStaff:
    return scene.command(ChangeStaff, actor_id=actor_id, account_id=account_id, role=role)


def role_of(scene: BarScene, account_id: str) -> str:
    return staff_role(scene.state, scene.bar_id, account_id)


def hire(scene: BarScene, role: str = "bartender") -> None:
    """Adds the scene's customer to the staff."""
    scene.accepted(invite(scene, role))
    scene.accepted(join(scene, scene.guest_id))


def test_staff_invitation_can_be_used_once(scene: BarScene) -> None:
    hire(scene)
    assert role_of(scene, scene.guest_id) == "bartender"
    account = scene.state.rows[Account.at(scene.guest_id)]
    assert isinstance(account, Account)
    assert account.role == "merchant"
    assert scene.refused(join(scene, scene.other_guest_id)).code == "invitation_not_found"


def test_expired_or_withdrawn_invitation_is_refused(scene: BarScene) -> None:
    scene.accepted(invite(scene))
    scene.at_ms += LIFETIME_MS
    assert scene.refused(join(scene, scene.guest_id)).code == "invitation_not_found"
    second = invite(scene)
    staff = scene.accepted(second).answer
    assert staff is not None
    assert [invitation.id for invitation in staff.invitations] == [second.id], (
        "the expired one is gone"
    )
    scene.accept(WithdrawInvitation, invitation_id=second.id)
    assert scene.refused(join(scene, scene.guest_id)).code == "invitation_not_found"


def test_only_owners_invite_and_change_others(scene: BarScene) -> None:
    hire(scene)
    for actor_id, code in (
        (scene.guest_id, "owner_required"),
        (scene.other_guest_id, "bar_not_found"),
    ):
        asked = [
            scene.command(
                InviteStaff,
                actor_id=actor_id,
                role="owner",
                code_hash=CODE_HASH,
                expires_at_ms=scene.at_ms + 10_000,
            ),
            scene.command(WithdrawInvitation, actor_id=actor_id, invitation_id="x"),
            change(scene, scene.merchant_id, "", actor_id=actor_id),
            change(scene, actor_id, "owner", actor_id=actor_id),
        ]
        assert [scene.refused(command).code for command in asked] == [code] * 4


def test_last_owner_cannot_leave_or_be_demoted(scene: BarScene) -> None:
    hire(scene)
    for role in ("", "bartender"):
        assert scene.refused(change(scene, scene.merchant_id, role)).code == "last_owner"
    scene.accepted(change(scene, scene.guest_id, "owner"))
    scene.accepted(change(scene, scene.merchant_id, ""))
    bar = scene.state.rows[Bar.at(scene.bar_id)]
    assert isinstance(bar, Bar)
    assert bar.owner_id == scene.guest_id
    last = change(scene, scene.guest_id, "", actor_id=scene.guest_id)
    assert scene.refused(last).code == "last_owner"


def test_former_staff_member_has_no_permissions(scene: BarScene) -> None:
    hire(scene)
    gin = scene.ingredient("Gin")
    scene.accepted(scene.movement(gin, "receive", "1", actor_id=scene.guest_id))
    scene.accepted(change(scene, scene.guest_id, "", actor_id=scene.guest_id))
    refused = scene.refused(scene.movement(gin, "receive", "1", actor_id=scene.guest_id))
    assert refused.code in {"ingredient_not_found", "bar_not_found"}
    assert scene.refused(change(scene, scene.guest_id, "owner")).code == "staff_not_found"


def test_invitations_beyond_the_staff_limit_are_refused(scene: BarScene) -> None:
    for n in range(STAFF_MAX - 1):
        command = invite(scene, code_hash=f"{n:064x}")
        scene.state.execute(command)
    staff = scene.state.rows[Staff.at(scene.bar_id)]
    assert isinstance(staff, Staff)
    assert len(staff.invitations) == STAFF_MAX - 1
    assert scene.refused(invite(scene)).code == "staff_limit_reached"
