"""Drinks that somebody marks as favourites."""

from bar_scene import BarScene

from bitebyte.domain.kernel.view import find_or
from bitebyte.domain.legacy.commands import DeleteAccount
from bitebyte.domain.menu.favourite_commands import MarkFavourite
from bitebyte.domain.menu.favourites import FAVOURITES_MAX, Favourites
from bitebyte.domain.menu.product_commands import UpdateProduct


def marking(scene: BarScene, product_id: str, *, is_favourite: bool = True) -> MarkFavourite:
    command: MarkFavourite = scene.command(
        MarkFavourite, actor_id=scene.guest_id, product_id=product_id, is_favourite=is_favourite
    )
    return command


def liked(scene: BarScene, account_id: str = "") -> list[str]:
    row = find_or(scene.state, Favourites(account_id or scene.guest_id))
    return [drink.product_id for drink in row.drinks]


def test_the_newest_favourite_comes_first_and_marking_again_moves_nothing() -> None:
    scene = BarScene()
    martini, gimlet = scene.product(), scene.product()
    scene.accepted(marking(scene, martini))
    scene.accepted(marking(scene, gimlet))
    assert scene.do(marking(scene, martini)).changes == ()
    assert liked(scene) == [gimlet, martini]
    assert liked(scene, scene.other_guest_id) == []


def test_what_is_not_on_a_menu_becomes_no_favourite_but_stays_and_can_be_unmarked() -> None:
    scene = BarScene()
    martini = scene.product()
    scene.accepted(marking(scene, martini))
    scene.accepted(scene.command(UpdateProduct, product_id=martini, status="hidden"))
    assert liked(scene) == [martini]
    scene.accepted(marking(scene, martini, is_favourite=False))
    assert scene.do(marking(scene, martini, is_favourite=False)).changes == ()
    assert liked(scene) == []
    for product_id in (martini, scene.new_id()):
        assert scene.refused(marking(scene, product_id)).code == "product_not_found"


def test_one_favourite_more_than_are_kept_is_refused_with_the_number() -> None:
    scene = BarScene()
    drinks = [scene.product() for _ in range(FAVOURITES_MAX + 1)]
    for drink in drinks[:-1]:
        scene.accepted(marking(scene, drink))
    refused = scene.refused(marking(scene, drinks[-1]))
    assert refused.code == "favourite_limit_reached"
    assert str(FAVOURITES_MAX) in refused.detail
    scene.accepted(marking(scene, drinks[0], is_favourite=False))
    scene.accepted(marking(scene, drinks[-1]))
    assert len(liked(scene)) == FAVOURITES_MAX


def test_favourites_go_with_the_account_and_none_come_after() -> None:
    scene = BarScene()
    martini, gimlet = scene.product(), scene.product()
    scene.accepted(marking(scene, martini))
    late = marking(scene, gimlet)
    scene.accepted(
        scene.command(DeleteAccount, actor_id=scene.guest_id, verified_password_hash="$argon2id$")
    )
    assert scene.refused(late).code == "account_not_found"
    assert liked(scene) == []
