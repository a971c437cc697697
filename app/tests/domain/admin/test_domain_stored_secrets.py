"""Tests that re-encrypting secrets never restores a secret that was replaced."""

from bar_scene import BarScene

from bitebyte.domain.admin.stored_secrets import Resealed, ResealSecrets, secret_hash, table_place
from bitebyte.domain.bars.tables import CreateTable, FloorPlan
from bitebyte.domain.kernel.view import find_or
from bitebyte.domain.legacy.commands import RotateTableCode


def test_reencryption_skips_a_secret_that_changed_after_the_leader_read_it(scene: BarScene) -> None:
    owner = {"actor_id": scene.merchant_id, "bar_id": scene.bar_id}
    made = [scene.command(CreateTable, name=name, code_key="old", **owner) for name in "AB"]
    for command in made:
        scene.accepted(command)
    scene.accept(RotateTableCode, table_id=made[1].id, code_key="new", **owner)
    resealed = tuple(Resealed(secret_hash(table_place(one.id), "old"), "sealed") for one in made)
    scene.accept(ResealSecrets, kind=FloorPlan.KIND, row_id=scene.bar_id, resealed=resealed)
    tables = find_or(scene.state, FloorPlan(scene.bar_id)).tables
    assert [table.code_key for table in tables] == ["sealed", "new"]
