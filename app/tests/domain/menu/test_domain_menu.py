import pytest
from bar_scene import BarScene, base, takes

from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.kernel.limits import MENU_IMPORT_WINDOW_MS
from bitebyte.domain.kernel.results import Accepted
from bitebyte.domain.kernel.units import parse_quantity
from bitebyte.domain.legacy.commands import CreateBar
from bitebyte.domain.menu.arrangement import LayOutMenu, SectionPlan
from bitebyte.domain.menu.import_commands import CommitMenuImport, CreateMenuImport
from bitebyte.domain.menu.menu_import import (
    ImportIngredient,
    ImportProduct,
    ImportRecipeLine,
    ImportRowError,
)
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import CreateProduct, UpdateProduct
from bitebyte.read_models.menu_sections import menu_sections


def menu_version(scene: BarScene) -> int:
    bar = scene.state.rows[Bar.at(scene.bar_id)]
    assert isinstance(bar, Bar)
    return bar.menu_version


def menu(scene: BarScene) -> list[tuple[str, list[str]]]:
    products = [row for row in scene.state.rows.values() if isinstance(row, Product)]
    return [
        (section, [product.name for product in listed])
        for section, listed in menu_sections(products)
    ]


# Single products


def test_new_products_and_sections_are_appended_to_the_menu(scene: BarScene) -> None:
    for name, section in (("Daiquiri", "Sours"), ("Highball", "Long"), ("Sidecar", "Sours")):
        scene.product(name=name, section=section)
    assert menu(scene) == [("Sours", ["Daiquiri", "Sidecar"]), ("Long", ["Highball"])]


def test_creating_a_product_emits_a_public_menu_published_event(scene: BarScene) -> None:
    before = menu_version(scene)
    command = scene.command(
        CreateProduct, name="Gimlet", section="Sours", description="", price_minor=900, recipe=()
    )
    (event,) = scene.do(command).events
    assert (event.kind, event.is_public) == ("menu.published", True)
    assert event.payload == {"menu_version": before + 1}


def test_recipe_with_an_unknown_ingredient_or_incompatible_unit_is_refused(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    recipe = (takes(gin, "60"), takes(scene.new_id(), "1"), takes(gin, "1", "g"))
    fields = {"bar_id": scene.bar_id, "section": "A", "description": "", "price_minor": 1}
    command = scene.command(CreateProduct, name="A", recipe=recipe, **fields)
    refused = scene.refused(command)
    assert (refused.code, refused.errors[0].pointer) == (
        "ingredient_not_found",
        "/recipe/1/ingredient_id",
    )
    command = scene.command(CreateProduct, name="A", recipe=(recipe[0], recipe[2]), **fields)
    refused = scene.refused(command)
    assert (refused.code, refused.errors[0].pointer) == ("unit_mismatch", "/recipe/1/unit")


def test_menu_layout_moves_drinks_between_sections_and_sets_their_order(scene: BarScene) -> None:
    daiquiri, sidecar = scene.product(name="Daiquiri"), scene.product(name="Sidecar")
    highball = scene.product(name="Highball", section="Long")
    plan = (SectionPlan("Tall", (highball, daiquiri)), SectionPlan("Sours", (sidecar,)))
    scene.accept(LayOutMenu, sections=plan)
    assert menu(scene) == [("Tall", ["Highball", "Daiquiri"]), ("Sours", ["Sidecar"])]
    scene.product(name="Mojito", section="Tall")
    assert menu(scene)[0] == ("Tall", ["Highball", "Daiquiri", "Mojito"])


def test_product_names_are_unique_in_a_bar(scene: BarScene) -> None:
    daiquiri = scene.product(name="Daiquiri")
    mojito = scene.product(name="Mojito")
    taken = scene.command(UpdateProduct, product_id=mojito, name="DAIQUIRI")
    assert scene.refused(taken).code == "name_taken"
    scene.accept(UpdateProduct, product_id=daiquiri, name="Hemingway")
    scene.accept(UpdateProduct, product_id=mojito, name="Daiquiri")


def test_edits_bump_the_version_and_recipe_edits_also_the_recipe_version(scene: BarScene) -> None:
    gin = scene.ingredient("Gin")
    product = scene.product(takes(gin, "60"))
    scene.accept(UpdateProduct, product_id=product, expected_version=1, price_minor=1)
    assert (scene.get_product(product).version, scene.get_product(product).recipe_version) == (2, 1)
    scene.accept(UpdateProduct, product_id=product, recipe=(takes(gin, "50"),))
    assert (scene.get_product(product).version, scene.get_product(product).recipe_version) == (3, 2)
    stale = scene.command(UpdateProduct, product_id=product, expected_version=1, price_minor=2)
    refused = scene.refused(stale)
    assert (refused.code, refused.current_version) == ("stale_version", 3)
    nothing = scene.do(scene.command(UpdateProduct, product_id=product, price_minor=1))
    assert nothing.changes == ()


@pytest.mark.parametrize(
    ("wrong", "pointer"),
    [
        ({"price_minor": -1}, "/price_minor"),
        ({"price_minor": 10**9 + 1}, "/price_minor"),
        ({"status": "gone"}, "/status"),
    ],
)
def test_product_with_an_invalid_price_or_status_is_refused(
    scene: BarScene, wrong: dict[str, object], pointer: str
) -> None:
    product = scene.product()
    refused = scene.refused(scene.command(UpdateProduct, product_id=product, **wrong))
    assert (refused.code, refused.errors[0].pointer) == ("invalid_product", pointer)


def test_non_staff_get_not_found_when_editing_a_product(scene: BarScene) -> None:
    product = scene.product()
    for actor_id in (scene.guest_id, scene.register("m@example.org", role="merchant")):
        update = scene.command(UpdateProduct, product_id=product, price_minor=1, actor_id=actor_id)
        assert scene.refused(update).code == "product_not_found"


def test_a_product_that_moves_to_another_section_comes_last_there(scene: BarScene) -> None:
    first = scene.product(name="First", section="A")
    scene.product(name="Second", section="B")
    scene.accept(UpdateProduct, product_id=first, section="B")
    assert menu(scene) == [("B", ["Second", "First"])]


# Menu imports


def line(ingredient: str, amount: str, unit: str = "ml") -> ImportRecipeLine:
    quantity = parse_quantity(amount, unit)
    return ImportRecipeLine(ingredient, amount, unit, quantity.base_unit, quantity.base, False)


def drink(
    section: str, name: str, *lines: ImportRecipeLine, price_minor: int = 900
) -> ImportProduct:
    return ImportProduct(section, name, "", price_minor, lines)


def upload(
    scene: BarScene, *products: ImportProduct, ingredients: tuple[ImportIngredient, ...] = ()
) -> str:
    command = scene.command(CreateMenuImport, products=products, ingredients=ingredients, errors=())
    scene.accepted(command)
    return command.id


def commit(scene: BarScene, import_id: str) -> CommitMenuImport:
    return scene.command(CommitMenuImport, import_id=import_id)


def ingredients(scene: BarScene) -> dict[str, Ingredient]:
    return {row.name: row for row in scene.state.rows.values() if isinstance(row, Ingredient)}


def test_an_upload_changes_nothing_until_it_is_committed(scene: BarScene) -> None:
    import_id = upload(scene, drink("Sours", "Daiquiri", line("Rum", "60"), line("Lime", "30")))
    assert menu(scene) == []
    committed = scene.accepted(commit(scene, import_id)).answer
    assert committed is not None
    assert committed.state == "committed"
    assert menu(scene) == [("Sours", ["Daiquiri"])]
    rum = ingredients(scene)["Rum"]
    assert (rum.unit, rum.base_unit, rum.tracking, rum.on_hand) == ("ml", "ul", "exact", 0)


def test_committing_an_import_twice_changes_nothing(scene: BarScene) -> None:
    import_id = upload(scene, drink("Sours", "Daiquiri", line("Rum", "60")))
    scene.accepted(commit(scene, import_id))
    again = scene.do(commit(scene, import_id))
    assert isinstance(again.result, Accepted)
    assert again.changes == ()


def test_an_upload_with_errors_cannot_be_committed(scene: BarScene) -> None:
    command = scene.command(
        CreateMenuImport,
        products=(drink("A", "B"),),
        ingredients=(),
        errors=(ImportRowError(2, "price", "is bad"),),
        error_count=120,
    )
    scene.accepted(command)
    refused = scene.refused(commit(scene, command.id))
    assert refused.code == "import_has_errors"
    assert "120" in refused.detail
    assert menu(scene) == []


def test_import_updates_existing_products_and_keeps_unlisted_ones(scene: BarScene) -> None:
    daiquiri = scene.product(name="Daiquiri", section="Sours")
    scene.product(name="Highball", section="Long")
    before = menu_version(scene)
    scene.accepted(commit(scene, upload(scene, drink("Sours", "daiquiri ", price_minor=1))))
    updated = scene.get_product(daiquiri)
    assert (updated.price_minor, updated.version) == (1, 2)
    assert menu(scene) == [("Sours", ["daiquiri "]), ("Long", ["Highball"])]
    assert menu_version(scene) == before + 1


def test_importing_the_same_file_again_changes_no_product(scene: BarScene) -> None:
    file = (drink("A", "One", line("Gin", "60")), drink("B", "Two"), drink("A", "Three"))
    scene.accepted(commit(scene, upload(scene, *file)))
    applied = scene.do(commit(scene, upload(scene, *file)))
    assert not [row for row in applied.changes if isinstance(row, Product | Ingredient)]


def test_import_orders_the_menu_like_the_file(scene: BarScene) -> None:
    scene.accepted(commit(scene, upload(scene, drink("A", "One"), drink("A", "Two"))))
    file = (drink("A", "Two"), drink("B", "Three"), drink("A", "One"))
    scene.accepted(commit(scene, upload(scene, *file)))
    assert menu(scene) == [("A", ["Two", "One"]), ("B", ["Three"])]


def test_import_reactivates_an_archived_product(scene: BarScene) -> None:
    product = scene.product(name="Gimlet")
    scene.accept(UpdateProduct, product_id=product, status="archived")
    scene.accepted(commit(scene, upload(scene, drink("A", "Gimlet"))))
    assert scene.get_product(product).status == "active"


def test_one_incompatible_unit_refuses_the_whole_import(scene: BarScene) -> None:
    scene.ingredient("Sugar", unit="g")
    file = (drink("A", "One", line("Gin", "60")), drink("A", "Two", line("sugar", "10")))
    refused = scene.refused(commit(scene, upload(scene, *file)))
    assert refused.code == "unit_mismatch"
    assert "Sugar (g, not ml)" in refused.detail
    assert menu(scene) == []
    assert "Gin" not in ingredients(scene)


@pytest.mark.parametrize(
    "product",
    [
        drink("A", "One", price_minor=-1),
        drink("A", "One", ImportRecipeLine("Gin", "0", "ml", "ul", 0, False)),
        drink("A", "One", ImportRecipeLine("Gin", "1", "shot", "ul", 1, False)),
        drink("A", "One", line("Gin", "1", "ml"), line("gin", "1", "g")),
    ],
)
def test_import_with_values_that_the_parser_would_reject_is_refused(
    scene: BarScene, product: ImportProduct
) -> None:
    assert scene.refused(commit(scene, upload(scene, product))).code == "import_has_errors"


def test_import_creates_and_updates_the_ingredients_that_it_describes(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "50")
    described = (
        ImportIngredient("Gin", "oz", "ul", "exact", base("100", "ml"), "100", "ml"),
        ImportIngredient("Ice", "cube", "mpc", "ample", None, None, None),
    )
    file = drink("A", "One", line("gin", "60"), line("Ice", "3", "cube"))
    applied = scene.do(commit(scene, upload(scene, file, ingredients=described)))
    assert isinstance(applied.result, Accepted)
    assert (ingredients(scene)["Gin"].unit, ingredients(scene)["Gin"].id) == ("oz", gin)
    assert ingredients(scene)["Ice"].tracking == "ample"
    assert scene.get_alert(gin) is not None, "50 ml are below the new threshold"


def test_import_leaves_an_ingredient_unchanged_if_it_only_uses_it(scene: BarScene) -> None:
    gin = scene.ingredient("Gin", "50", threshold="10")
    before = scene.get_ingredient(gin)
    scene.accepted(commit(scene, upload(scene, drink("A", "One", line("GIN", "2", "oz")))))
    assert scene.get_ingredient(gin) == before


def test_an_upload_can_be_committed_for_a_day(scene: BarScene) -> None:
    ids = [upload(scene, drink("A", name)) for name in ("One", "Two")]
    uploaded_ms = scene.at_ms
    scene.at_ms = uploaded_ms + MENU_IMPORT_WINDOW_MS
    assert scene.refused(commit(scene, ids[0])).code == "import_not_found"
    scene.at_ms = uploaded_ms
    scene.accepted(commit(scene, ids[1]))


def test_another_merchant_cannot_create_or_commit_an_import(scene: BarScene) -> None:
    import_id = upload(scene, drink("A", "One"))
    merchant_id = scene.register("m@example.org", role="merchant")
    theirs = scene.command(
        CreateBar, name="X", slug="other", currency="EUR", timezone="UTC", actor_id=merchant_id
    )
    scene.accepted(theirs)
    for bar_id, code in ((scene.bar_id, "bar_not_found"), (theirs.id, "import_not_found")):
        command = scene.command(
            CommitMenuImport, bar_id=bar_id, import_id=import_id, actor_id=merchant_id
        )
        assert scene.refused(command).code == code
    command = scene.command(
        CreateMenuImport, products=(), ingredients=(), errors=(), actor_id=merchant_id
    )
    assert scene.refused(command).code == "bar_not_found"
