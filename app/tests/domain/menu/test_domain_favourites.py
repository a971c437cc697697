from bar_scene import BarScene

from bitebyte.domain.kernel.view import find_or
from bitebyte.domain.legacy.commands import DeleteAccount
from bitebyte.domain.menu.favourite_commands import MarkFavourite
from bitebyte.domain.menu.favourites import FAVOURITES_MAX, Favourites
from bitebyte.domain.menu.product_commands import UpdateProduct


def mark_command(scene: BarScene, product_id: str, *, is_favourite: bool = True) -> MarkFavourite:
    return scene.command(
        MarkFavourite, actor_id=scene.guest_id, product_id=product_id, is_favourite=is_favourite
    )


def favourite_ids(scene: BarScene, account_id: str = "") -> list[str]:
    row = find_or(scene.state, Favourites(account_id or scene.guest_id))
    return [drink.product_id for drink in row.drinks]


def test_favourites_are_newest_first_and_marking_again_changes_nothing(scene: BarScene) -> None:
    martini, gimlet = scene.product(), scene.product()
    scene.accepted(mark_command(scene, martini))
    scene.accepted(mark_command(scene, gimlet))
    assert scene.do(mark_command(scene, martini)).changes == ()
    assert favourite_ids(scene) == [gimlet, martini]
    assert favourite_ids(scene, scene.other_guest_id) == []


def test_hidden_drink_stays_a_favourite_and_can_be_unmarked_but_not_marked(scene: BarScene) -> None:
    martini = scene.product()
    scene.accepted(mark_command(scene, martini))
    scene.accept(UpdateProduct, product_id=martini, status="hidden")
    assert favourite_ids(scene) == [martini]
    scene.accepted(mark_command(scene, martini, is_favourite=False))
    assert scene.do(mark_command(scene, martini, is_favourite=False)).changes == ()
    assert favourite_ids(scene) == []
    for product_id in (martini, scene.new_id()):
        assert scene.refused(mark_command(scene, product_id)).code == "product_not_found"


def test_favourite_beyond_the_limit_is_refused_and_names_the_limit(scene: BarScene) -> None:
    drinks = [scene.product() for _ in range(FAVOURITES_MAX + 1)]
    for drink in drinks[:-1]:
        scene.accepted(mark_command(scene, drink))
    refused = scene.refused(mark_command(scene, drinks[-1]))
    assert refused.code == "favourite_limit_reached"
    assert str(FAVOURITES_MAX) in refused.detail
    scene.accepted(mark_command(scene, drinks[0], is_favourite=False))
    scene.accepted(mark_command(scene, drinks[-1]))
    assert len(favourite_ids(scene)) == FAVOURITES_MAX


def test_account_deletion_erases_favourites_and_refuses_new_ones(scene: BarScene) -> None:
    martini, gimlet = scene.product(), scene.product()
    scene.accepted(mark_command(scene, martini))
    late = mark_command(scene, gimlet)
    scene.accept(DeleteAccount, actor_id=scene.guest_id, verified_password_hash="$argon2id$")
    assert scene.refused(late).code == "account_not_found"
    assert favourite_ids(scene) == []
