from typing import Any

from bar_scene import BarScene
from msgspec.structs import replace

from bitebyte.domain.accounts.installation import installation_of
from bitebyte.domain.admin.account_deletion import CloseAccount
from bitebyte.domain.admin.moderation import ModerateAccount
from bitebyte.domain.admin.policies import InviteToSite
from bitebyte.domain.cluster.membership import SetClusterVersion


def site(level: int, *, administrators: int) -> tuple[BarScene, list[str]]:
    scene = BarScene()
    scene.accept(SetClusterVersion, level=level)
    ids = [scene.guest_id, scene.other_guest_id][:administrators]
    for one in ids:
        from_command_line(scene, one, is_administrator=True)
    return scene, ids


def from_command_line(scene: BarScene, account_id: str, **fields: bool) -> None:
    command = scene.command(ModerateAccount, account_id=account_id, **fields)
    scene.accepted(replace(command, actor_id=""))


def close_account_command(scene: BarScene, account_id: str) -> Any:
    return scene.command(CloseAccount, actor_id=account_id, verified_password_hash="$argon2id$")


def test_the_last_administrator_who_can_sign_in_cannot_delete_their_account() -> None:
    scene, (ada, bea) = site(9, administrators=2)
    from_command_line(scene, bea, is_disabled=True)
    assert scene.refused(close_account_command(scene, ada)).code == "last_administrator"
    from_command_line(scene, bea, is_disabled=False)
    terms = {"code_hash": "0" * 64, "may_open_bar": True, "note": "", "expires_at_ms": 2**50}
    scene.accept(InviteToSite, actor_id=ada, **terms)
    scene.accepted(close_account_command(scene, ada))
    left = installation_of(scene.state)
    assert (left.administrator_ids, left.invitations) == ((bea,), ())
    assert scene.refused(close_account_command(scene, bea)).code == "last_administrator"


def test_two_administrators_cannot_disable_each_other_at_once() -> None:
    scene, (ada, bea) = site(9, administrators=2)
    scene.accept(ModerateAccount, actor_id=ada, account_id=bea, is_disabled=True)
    for loss in ({"is_disabled": True}, {"is_administrator": False}):
        late = scene.command(ModerateAccount, actor_id=bea, account_id=ada, **loss)
        assert scene.refused(late).code == "last_administrator"
    from_command_line(scene, ada, is_disabled=True)


def test_last_administrator_can_still_be_deleted_at_level_8() -> None:
    scene, (ada,) = site(8, administrators=1)
    scene.accepted(close_account_command(scene, ada))
    assert installation_of(scene.state).administrator_ids == (ada,)
