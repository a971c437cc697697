"""Tests a bar's accent colour, language and pictures, which share the menu's image quota."""

from typing import Any

import pytest
from bar_scene import BarScene, takes

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.kernel.audit_event import AuditChange, AuditEvent
from bitebyte.domain.kernel.view import find, require
from bitebyte.domain.menu.branding import BarLook, BarPicture
from bitebyte.domain.menu.branding_commands import ChangeBarLook, SetBarPicture
from bitebyte.domain.menu.image_commands import SetProductImage
from bitebyte.domain.menu.product_image import (
    BAR_IMAGE_BYTES_MAX,
    LARGE_BYTES_MAX,
    SMALL_BYTES_MAX,
    ImageRef,
    ImageUsage,
)

RED, BLUE = ImageRef("ab" * 16, 300, 200), ImageRef("cd" * 16, 300, 200)


def change_look_command(scene: BarScene, **fields: Any) -> ChangeBarLook:
    return scene.command(ChangeBarLook, **fields)


def set_picture_command(
    scene: BarScene, role: str, image: ImageRef | None, size: bytes = b"1", **fields: Any
) -> SetBarPicture:
    sizes = dict.fromkeys(("small", "medium", "large"), b"" if image is None else size)
    return scene.command(SetBarPicture, role=role, image=image, **(sizes | fields))


def menu_version(scene: BarScene) -> int:
    return require(scene.state, Bar, scene.bar_id).menu_version


def used_bytes(scene: BarScene) -> int:
    return require(scene.state, ImageUsage, scene.bar_id).size_bytes


def test_changing_the_colour_or_language_publishes_a_new_menu_version(scene: BarScene) -> None:
    stranger = change_look_command(scene, accent_color="#b4531f", actor_id=scene.guest_id)
    assert scene.refused(stranger).code == "bar_not_found"
    before = menu_version(scene)
    applied = scene.do(change_look_command(scene, accent_color="#b4531f", language="de"))
    assert [event.kind for event in applied.events if event.is_public] == ["menu.published"]
    assert menu_version(scene) == before + 1
    audited = [row for row in scene.state.rows.values() if isinstance(row, AuditEvent)][-1]
    assert audited.action == "change_bar_look"
    assert AuditChange("accent_color", "", "#b4531f") in audited.changes

    cleared = scene.accepted(change_look_command(scene, accent_color=""))
    assert cleared.answer == BarLook(scene.bar_id, "", "de")
    assert scene.do(change_look_command(scene, language="de")).changes == (), "nothing has changed"


@pytest.mark.parametrize(
    ("field", "text"),
    [("accent_color", text) for text in ("red", "#fff", "#B4531F", "#b4531f ", "b4531f")]
    + [("language", text) for text in ("English", "e", "de_DE", "en-", "en-" + "a" * 40)],
)
def test_invalid_colour_or_language_is_refused(scene: BarScene, field: str, text: str) -> None:
    refused = scene.refused(change_look_command(scene, **{field: text}))
    assert (refused.code, refused.errors[0].pointer) == ("invalid_bar", f"/{field}")


def test_bar_stores_one_picture_per_role_and_tracks_its_size(scene: BarScene) -> None:
    scene.accepted(set_picture_command(scene, "photograph", BLUE, b"12"))
    look = scene.accepted(set_picture_command(scene, "logo", RED, b"123")).answer
    assert isinstance(look, BarLook)
    assert (look.picture("logo"), look.picture("photograph")) == (RED, BLUE)
    assert used_bytes(scene) == 3 * (2 + 3)
    scene.accepted(set_picture_command(scene, "logo", BLUE, b"1"))
    gone = scene.accepted(set_picture_command(scene, "photograph", None)).answer
    assert isinstance(gone, BarLook)
    assert (gone.picture("logo"), gone.picture("photograph")) == (BLUE, None)
    assert used_bytes(scene) == 3
    kept = find(scene.state, BarPicture, scene.bar_id, "photograph")
    assert kept is not None
    assert not kept.size_bytes


def test_bar_and_product_pictures_share_one_quota(scene: BarScene) -> None:
    drink = scene.product(takes(scene.ingredient("Gin"), "1"))
    drawn = {"small": b"12", "medium": b"12", "large": b"12"}
    scene.accept(SetProductImage, product_id=drink, image=RED, **drawn)
    scene.accepted(set_picture_command(scene, "logo", RED))
    assert used_bytes(scene) == 3 * (2 + 1)
    scene.state.store([ImageUsage(scene.bar_id, BAR_IMAGE_BYTES_MAX)])
    assert (
        scene.refused(set_picture_command(scene, "photograph", RED)).code == "image_limit_reached"
    )
    scene.accepted(set_picture_command(scene, "logo", None))
    assert used_bytes(scene) == BAR_IMAGE_BYTES_MAX - 3


def test_picture_with_invalid_sizes_or_role_is_refused(scene: BarScene) -> None:
    for command in (
        set_picture_command(scene, "logo", RED, small=b"1" * (SMALL_BYTES_MAX + 1)),
        set_picture_command(scene, "logo", RED, large=b"1" * (LARGE_BYTES_MAX + 1)),
        set_picture_command(scene, "logo", RED, medium=b""),
        set_picture_command(scene, "logo", None, small=b"1"),
        set_picture_command(scene, "banner", RED),
    ):
        assert scene.refused(command).code == "invalid_image"
