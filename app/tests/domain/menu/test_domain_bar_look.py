"""How a bar looks: chosen by its owners, counted with the pictures of its menu."""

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


@pytest.fixture
def scene() -> BarScene:
    return BarScene()


def changing(scene: BarScene, **fields: Any) -> ChangeBarLook:
    command: ChangeBarLook = scene.command(ChangeBarLook, bar_id=scene.bar_id, **fields)
    return command


def hanging(
    scene: BarScene, role: str, image: ImageRef | None, size: bytes = b"1", **fields: Any
) -> SetBarPicture:
    sizes = dict.fromkeys(("small", "medium", "large"), b"" if image is None else size)
    command: SetBarPicture = scene.command(
        SetBarPicture, bar_id=scene.bar_id, role=role, image=image, **(sizes | fields)
    )
    return command


def menu_version(scene: BarScene) -> int:
    return require(scene.state, Bar, scene.bar_id).menu_version


def used_bytes(scene: BarScene) -> int:
    return require(scene.state, ImageUsage, scene.bar_id).size_bytes


def test_owners_choose_a_colour_and_a_language_and_guests_get_another_menu(scene: BarScene) -> None:
    stranger = changing(scene, accent_color="#b4531f", actor_id=scene.guest_id)
    assert scene.refused(stranger).code == "bar_not_found"
    before = menu_version(scene)
    applied = scene.do(changing(scene, accent_color="#b4531f", language="de"))
    assert [event.kind for event in applied.events if event.is_public] == ["menu.published"]
    assert menu_version(scene) == before + 1
    audited = [row for row in scene.state.rows.values() if isinstance(row, AuditEvent)][-1]
    assert audited.action == "change_bar_look"
    assert AuditChange("accent_color", "", "#b4531f") in audited.changes

    cleared = scene.accepted(changing(scene, accent_color=""))
    assert cleared.answer == BarLook(scene.bar_id, "", "de")
    assert scene.do(changing(scene, language="de")).changes == (), "nothing has changed"


@pytest.mark.parametrize(
    ("field", "text"),
    [("accent_color", text) for text in ("red", "#fff", "#B4531F", "#b4531f ", "b4531f")]
    + [("language", text) for text in ("English", "e", "de_DE", "en-", "en-" + "a" * 40)],
)
def test_what_is_no_colour_and_no_language_is_refused(
    scene: BarScene, field: str, text: str
) -> None:
    refused = scene.refused(changing(scene, **{field: text}))
    assert (refused.code, refused.errors[0].pointer) == ("invalid_bar", f"/{field}")


def test_a_bar_has_one_picture_for_each_purpose(scene: BarScene) -> None:
    scene.accepted(hanging(scene, "photograph", BLUE, b"12"))
    look = scene.accepted(hanging(scene, "logo", RED, b"123")).answer
    assert isinstance(look, BarLook)
    assert (look.picture("logo"), look.picture("photograph")) == (RED, BLUE)
    assert used_bytes(scene) == 3 * (2 + 3)
    scene.accepted(hanging(scene, "logo", BLUE, b"1"))
    gone = scene.accepted(hanging(scene, "photograph", None)).answer
    assert isinstance(gone, BarLook)
    assert (gone.picture("logo"), gone.picture("photograph")) == (BLUE, None)
    assert used_bytes(scene) == 3
    kept = find(scene.state, BarPicture, scene.bar_id, "photograph")
    assert kept is not None
    assert not kept.size_bytes


def test_pictures_of_the_bar_and_of_its_menu_share_what_there_is(scene: BarScene) -> None:
    drink = scene.product(takes(scene.ingredient("Gin"), "1"))
    drawn = {"small": b"12", "medium": b"12", "large": b"12"}
    scene.accepted(scene.command(SetProductImage, product_id=drink, image=RED, **drawn))
    scene.accepted(hanging(scene, "logo", RED))
    assert used_bytes(scene) == 3 * (2 + 1)
    scene.state.store([ImageUsage(scene.bar_id, BAR_IMAGE_BYTES_MAX)])
    assert scene.refused(hanging(scene, "photograph", RED)).code == "image_limit_reached"
    scene.accepted(hanging(scene, "logo", None))
    assert used_bytes(scene) == BAR_IMAGE_BYTES_MAX - 3


def test_what_was_not_drawn_as_it_should_be_is_refused(scene: BarScene) -> None:
    for command in (
        hanging(scene, "logo", RED, small=b"1" * (SMALL_BYTES_MAX + 1)),
        hanging(scene, "logo", RED, large=b"1" * (LARGE_BYTES_MAX + 1)),
        hanging(scene, "logo", RED, medium=b""),
        hanging(scene, "logo", None, small=b"1"),
        hanging(scene, "banner", RED),
    ):
        assert scene.refused(command).code == "invalid_image"
