"""A stateful Hypothesis test: after any sequence of actions, invariants hold and replicas agree.

The scene checks each command (see `bar_scene`). A small model here also predicts the stock.
"""

from collections import defaultdict
from typing import Any

from bar_scene import BarScene, base, takes
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import Bundle, RuleBasedStateMachine, initialize, multiple, rule

from bitebyte.domain.inventory.alert_acknowledgement import AcknowledgeAlert
from bitebyte.domain.inventory.batch_production import MakeBatch
from bitebyte.domain.inventory.batch_recipe import BatchLine
from bitebyte.domain.inventory.batch_recipe_commands import SaveBatchRecipe
from bitebyte.domain.inventory.ingredient_commands import UpdateIngredient
from bitebyte.domain.inventory.level_commands import CorrectStockLevel
from bitebyte.domain.kernel.results import Accepted, Refused
from bitebyte.domain.menu.import_commands import CommitMenuImport, CreateMenuImport
from bitebyte.domain.menu.menu_import import ImportProduct, ImportRecipeLine
from bitebyte.domain.menu.product import Product
from bitebyte.domain.menu.product_commands import RecipeLineInput, UpdateProduct
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.domain.orders.recalls import RecallOrder
from bitebyte.domain.orders.status import OrderStatus
from bitebyte.domain.orders.stocktake_commands import CountStock, StartStocktake, StockCount

INGREDIENTS = ("Gin", "Rum", "Lime juice", "Syrup", "Ice")
HOLDING = {"placed", "accepted", "preparing"}
amounts = st.sampled_from(["10", "30", "60", "45"])
who = st.sampled_from(["merchant_id", "guest_id", "other_guest_id"])
RecipeDraw = tuple[str, str, bool, tuple[str, ...]]
"""A recipe line as (ingredient, amount, is optional, substitutes)."""
recipes = st.lists(
    st.tuples(
        st.sampled_from(INGREDIENTS),
        amounts,
        st.booleans(),
        st.lists(st.sampled_from(INGREDIENTS[:-1]), max_size=2).map(tuple),
    ),
    min_size=1,
    max_size=4,
)


class BarModel(RuleBasedStateMachine):
    """Performs random actions at a bar and tracks the expected stock."""

    products = Bundle("products")
    orders = Bundle("orders")

    def new_scene(self) -> BarScene:
        """Creates the scene. The PostgreSQL variant of this test overrides it."""
        return BarScene()

    @initialize(target=products)
    def open_the_bar(self) -> Any:
        self.scene = self.new_scene()
        self.ids = {
            name: self.scene.ingredient(name, "300", threshold="60") for name in INGREDIENTS[:-1]
        }
        self.ids["Ice"] = self.scene.ingredient("Ice", tracking="ample")
        self.on_hand = {self.ids[name]: 300_000 for name in INGREDIENTS[:-1]}
        self.placed: list[tuple[PlaceOrder, Accepted | Refused]] = []
        self.needed: dict[str, dict[str, int]] = {}
        self.is_upgraded = False
        self.counted_after: set[tuple[str, str]] = set()
        self.optional: dict[str, list[tuple[str, int]]] = {}
        self.optional_taken: defaultdict[str, list[tuple[str, int]]] = defaultdict(list)
        lime = takes(self.ids["Lime juice"], "30")
        syrup = takes(self.ids["Syrup"], "120", is_optional=True)
        return multiple(
            self.scene.product(takes(self.ids["Gin"], "60"), lime, syrup),
            self.scene.product(takes(self.ids["Rum"], "60"), lime),
        )

    @rule()
    def upgrade_the_cluster(self) -> None:
        if not self.is_upgraded:
            self.scene.upgrade()
        self.is_upgraded = True

    def counted(self, ingredient_id: str, quantity: int) -> None:
        """Records a count. After the upgrade, a recall does not return stock poured before it."""
        self.on_hand[ingredient_id] = quantity
        if self.is_upgraded:
            made = (one for one in self.needed if self.scene.get_order(one).status not in HOLDING)
            self.counted_after |= {(order_id, ingredient_id) for order_id in made}

    def reserved(self) -> dict[str, int]:
        """Returns the stock that unmade orders reserve, by their recipes at ordering time."""
        held: defaultdict[str, int] = defaultdict(int)
        for order_id, needed in self.needed.items():
            if self.scene.get_order(order_id).status in HOLDING:
                for ingredient_id, quantity in needed.items():
                    held[ingredient_id] += quantity
        return held

    @rule(target=products, recipe=recipes, price_minor=st.integers(0, 2_000))
    def create_a_drink(self, recipe: list[RecipeDraw], price_minor: int) -> str:
        return self.scene.product(*self._lines(recipe), price_minor=price_minor)

    def _lines(self, recipe: list[RecipeDraw]) -> list[RecipeLineInput]:
        return [
            takes(
                self.ids[name],
                amount,
                is_optional=is_optional,
                or_else=tuple(self.ids[one] for one in or_else),
            )
            for name, amount, is_optional, or_else in recipe
            if name != "Ice"
        ]

    @rule(product=products, recipe=recipes, status=st.sampled_from(["active", "hidden"]))
    def change_a_drink(self, product: str, recipe: list[RecipeDraw], status: str) -> None:
        self.scene.accept(
            UpdateProduct, product_id=product, recipe=tuple(self._lines(recipe)), status=status
        )

    @rule(
        target=orders,
        lines=st.lists(st.tuples(products, st.integers(1, 3)), min_size=1, max_size=3),
        actor=who,
    )
    def order_drinks(self, lines: list[tuple[str, int]], actor: str) -> Any:
        command = self.scene.place_command(*lines, actor_id=getattr(self.scene, actor))
        products = [self.scene.get_product(product_id) for product_id, _ in lines]
        needed: defaultdict[str, int] = defaultdict(int)
        for (_, quantity), product in zip(lines, products, strict=True):
            for line in product.recipe:
                if not line.is_optional:
                    needed[line.ingredient_id] += line.quantity_base * quantity
        held = self.reserved()
        is_enough = all(
            quantity <= self.on_hand[ingredient_id] - held[ingredient_id]
            for ingredient_id, quantity in needed.items()
        )
        result = self.scene.do(command).result
        self.placed.append((command, result))
        if any(product.status != "active" for product in products):
            assert getattr(result, "code", "") == "product_not_available"
        elif isinstance(result, Accepted):
            assert result.answer is not None
            taken = self._taken(result.answer, products)
            if is_enough:
                assert taken == needed
                assert not any(line.substitutions for line in result.answer.lines)
            self.needed[result.answer.id] = taken
            self.optional[result.answer.id] = [
                (line.ingredient_id, line.quantity_base * quantity)
                for (_, quantity), product in zip(lines, products, strict=True)
                for line in product.recipe
                if line.is_optional and self.is_upgraded
            ]
            return result.answer.id
        else:
            assert result.code == "insufficient_stock"
            assert not is_enough
        return multiple()

    def _taken(self, order: Order, products: list[Product]) -> dict[str, int]:
        """Returns the order's reservation, after checking each line against its recipe."""
        taken: defaultdict[str, int] = defaultdict(int)
        for index, (line, product) in enumerate(zip(order.lines, products, strict=True)):
            recipe = [one for one in product.recipe if not one.is_optional]
            held = [one for one in order.reservation if one.line_index == index]
            assert sum(one.quantity_base for one in held) == line.quantity * sum(
                one.quantity_base for one in recipe
            )
            will_do = {id_ for one in recipe for id_ in (one.ingredient_id, *one.substitute_ids)}
            assert {one.ingredient_id for one in held} <= will_do
            for one in held:
                taken[one.ingredient_id] += one.quantity_base
        return taken

    @rule(data=st.data())
    def retry_an_order(self, data: st.DataObject) -> None:
        if not self.placed:
            return
        command, first = data.draw(st.sampled_from(self.placed))
        again = self.scene.place_command(actor_id=command.actor_id, key=command.idempotency_key)
        again = PlaceOrder(
            id=again.id,
            at_ms=again.at_ms,
            actor_id=command.actor_id,
            bar_id=command.bar_id,
            lines=command.lines,
            idempotency_key=command.idempotency_key,
            request_hash=command.request_hash,
            business_day="2025-11-25",
        )
        applied = self.scene.do(again)
        assert applied.changes == ()
        assert applied.result.is_replay
        if isinstance(first, Accepted):
            assert isinstance(applied.result, Accepted)
            assert applied.result.answer == first.answer

    @rule(
        order_id=orders,
        to=st.sampled_from([status.value for status in OrderStatus]),
        actor=who,
        disposition=st.sampled_from([(), ("release",), ("waste",)]),
        is_stale=st.sampled_from([False, False, False, True]),
    )
    def move_an_order(
        self, order_id: str, to: str, actor: str, disposition: tuple[str, ...], is_stale: bool
    ) -> None:
        before = self.scene.get_order(order_id)
        command = self.scene.transition_command(
            order_id,
            to,
            actor_id=getattr(self.scene, actor),
            version=before.version - is_stale,
            disposition=disposition,
        )
        result = self.scene.do(command).result
        if isinstance(result, Refused):
            assert self.scene.get_order(order_id) == before
            return
        assert not is_stale
        is_gone = to == "ready" or (before.status == "preparing" and disposition == ("waste",))
        if is_gone:
            self.counted_after = {one for one in self.counted_after if one[0] != order_id}
            for ingredient_id, quantity in self.needed[order_id].items():
                self.on_hand[ingredient_id] -= quantity
                if self.on_hand[ingredient_id] < 0:
                    self.counted(ingredient_id, 0)
            held = self.reserved()
            for ingredient_id, wanted in self.optional[order_id]:
                quantity = min(wanted, max(self.on_hand[ingredient_id] - held[ingredient_id], 0))
                self.on_hand[ingredient_id] -= quantity
                self.optional_taken[order_id].append((ingredient_id, quantity))

    @rule(order_id=orders, actor=who)
    def recall_an_order(self, order_id: str, actor: str) -> None:
        before = self.scene.get_order(order_id)
        command = self.scene.command(
            RecallOrder,
            actor_id=getattr(self.scene, actor),
            order_id=order_id,
            expected_version=before.version,
        )
        if isinstance(self.scene.do(command).result, Accepted) and before.status == "ready":
            optional = self.optional_taken.pop(order_id, [])
            for ingredient_id, quantity in (*self.needed[order_id].items(), *optional):
                if (order_id, ingredient_id) not in self.counted_after:
                    self.on_hand[ingredient_id] += quantity

    @rule(name=st.sampled_from(INGREDIENTS[:-1]), quarters=st.integers(0, 4))
    def correct_a_level(self, name: str, quarters: int) -> None:
        """A corrected level is accepted even if open orders need more."""
        if self.is_upgraded:
            command = self.scene.command(
                CorrectStockLevel,
                ingredient_id=self.ids[name],
                statement="packs",
                packs_millionths=quarters * 250_000,
                pack_base=200_000,
            )
            self.scene.accepted(command)
            self.counted(self.ids[name], quarters * 50_000)

    @rule(
        name=st.sampled_from(INGREDIENTS[:-1]),
        kind=st.sampled_from(["receive", "waste", "adjust", "count"]),
        amount=st.sampled_from(["0", "10", "60", "300", "-10", "-300"]),
    )
    def move_stock(self, name: str, kind: str, amount: str) -> None:
        ingredient_id = self.ids[name]
        result = self.scene.do(self.scene.movement(ingredient_id, kind, amount)).result
        if isinstance(result, Accepted):
            assert result.answer is not None
            self.on_hand[ingredient_id] += result.answer.delta_base
            if kind == "count":
                self.counted(ingredient_id, self.on_hand[ingredient_id])

    @rule(
        names=st.lists(
            st.sampled_from(INGREDIENTS[:-1]),
            min_size=1,
            max_size=len(INGREDIENTS) - 1,
            unique=True,
        ),
        amount=st.sampled_from(["0", "60", "300", "1000"]),
        data=st.data(),
    )
    def count_the_shelf(self, names: list[str], amount: str, data: st.DataObject) -> None:
        """A count is atomic, and is refused below what the orders that it keeps have reserved."""
        scene = self.scene
        holding = [one for one in self.needed if scene.get_order(one).status in HOLDING]
        rejected = data.draw(st.sets(st.sampled_from(holding))) if holding else set[str]()
        start = scene.command(StartStocktake)
        scene.accepted(start)
        held = self.reserved()
        for order_id in rejected:
            for ingredient_id, quantity in self.needed[order_id].items():
                held[ingredient_id] -= quantity
        counted = base(amount, "ml")
        count = scene.command(
            CountStock,
            stocktake_id=start.id,
            counts=tuple(
                StockCount(
                    ingredient_id=self.ids[name], quantity_base=counted, amount=amount, unit="ml"
                )
                for name in names
            ),
            rejected_order_ids=tuple(sorted(rejected)),
        )
        result = scene.do(count).result
        if any(min(held[self.ids[name]], self.on_hand[self.ids[name]]) > counted for name in names):
            assert getattr(result, "code", "") == "stock_below_reserved"
            assert all(scene.get_order(order_id).status in HOLDING for order_id in rejected)
            return
        assert isinstance(result, Accepted)
        assert not any(scene.get_order(order_id).status in HOLDING for order_id in rejected)
        for name in names:
            self.counted(self.ids[name], counted)

    @rule(names=st.permutations(INGREDIENTS[:-1]), amount=st.sampled_from(["10", "150", "290"]))
    def make_a_batch(self, names: list[str], amount: str) -> None:
        """Makes one ingredient from two others. Cycles and use of reserved stock are refused."""
        scene, quantity = self.scene, base(amount, "ml")
        makes, *lines = (BatchLine(self.ids[name], quantity, amount, "ml") for name in names[:3])
        saved = scene.do(scene.command(SaveBatchRecipe, makes=makes, lines=tuple(lines))).result
        if isinstance(saved, Refused):
            assert saved.code == "batch_cycle"
            return
        made = scene.command(
            MakeBatch,
            ingredient_id=makes.ingredient_id,
            batches_millionths=10**6,
            idempotency_key=scene.new_id(),
            request_hash="",
        )
        held, used = self.reserved(), [line.ingredient_id for line in lines]
        is_enough = all(self.on_hand[one] - held[one] >= quantity for one in used)
        assert isinstance(scene.do(made).result, Accepted) == is_enough
        if is_enough:
            self.on_hand[makes.ingredient_id] += quantity
            self.on_hand |= {one: self.on_hand[one] - quantity for one in used}

    @rule(name=st.sampled_from(INGREDIENTS[:-1]), threshold=st.sampled_from(["0", "60", "200", ""]))
    def move_a_threshold(self, name: str, threshold: str) -> None:
        self.scene.accept(
            UpdateIngredient,
            ingredient_id=self.ids[name],
            threshold_base=base(threshold, "ml") if threshold else None,
            threshold_amount=threshold or None,
            threshold_unit="ml" if threshold else None,
            clears_threshold=not threshold,
        )

    @rule(names=st.lists(st.sampled_from(["Sour", "Fizz", "Drink 1"]), max_size=3, unique=True))
    def upload_a_menu(self, names: list[str]) -> None:
        line = ImportRecipeLine("lime JUICE", "1", "oz", "ul", 30_000, False)
        upload = self.scene.command(
            CreateMenuImport,
            products=tuple(ImportProduct("New", name, "", 700, (line,)) for name in names),
            ingredients=(),
            errors=(),
        )
        self.scene.accepted(upload)
        self.scene.accept(CommitMenuImport, import_id=upload.id)

    @rule(name=st.sampled_from(INGREDIENTS), actor=who)
    def acknowledge_an_alert(self, name: str, actor: str) -> None:
        alert = self.scene.get_alert(self.ids[name])
        if alert is not None:
            self.scene.do(
                self.scene.command(
                    AcknowledgeAlert, alert_id=alert.id, actor_id=getattr(self.scene, actor)
                )
            )

    def teardown(self) -> None:
        """Checks that the final stock equals the model's prediction."""
        if not hasattr(self, "needed"):
            return
        held = self.reserved()
        for ingredient_id, on_hand in self.on_hand.items():
            ingredient = self.scene.get_ingredient(ingredient_id)
            needed = ingredient.reserved + ingredient.shortfall
            assert (ingredient.on_hand, needed) == (on_hand, held[ingredient_id])


TestBarModel = BarModel.TestCase
TestBarModel.settings = settings(max_examples=60, stateful_step_count=30, deadline=None)
