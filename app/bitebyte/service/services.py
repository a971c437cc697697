"""Wires together all use cases of one node."""

from dataclasses import dataclass, field
from functools import cached_property

from bitebyte.service.accounts.accounts import Accounts
from bitebyte.service.accounts.administrators import Administrators
from bitebyte.service.accounts.email_addresses import EmailAddresses
from bitebyte.service.accounts.oidc import SingleSignOn
from bitebyte.service.accounts.oidc_provider import OidcProvider
from bitebyte.service.accounts.password_resets import PasswordResets
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.accounts.second_factor import SecondFactors
from bitebyte.service.accounts.sessions import Sessions
from bitebyte.service.accounts.throttle import AttemptThrottle
from bitebyte.service.admin.access_gate import AccessGate
from bitebyte.service.admin.bar_export import BarExports
from bitebyte.service.admin.first_administrator import FirstStart
from bitebyte.service.admin.moderation import Moderation
from bitebyte.service.admin.policies import Policies
from bitebyte.service.admin.site_backups import SiteBackups
from bitebyte.service.bars.api_keys import ApiKeys
from bitebyte.service.bars.bar_settings import BarSettings
from bitebyte.service.bars.bars import Bars
from bitebyte.service.bars.staff import Staffing
from bitebyte.service.bars.tables import Tables
from bitebyte.service.billing.payment_links import PaymentLinks
from bitebyte.service.billing.tabs import Tabs
from bitebyte.service.book.party_plans import PartyPlans
from bitebyte.service.book.recipe_book import RecipeBooks
from bitebyte.service.cluster.status import Cluster
from bitebyte.service.file_io.file_thread import FileThread
from bitebyte.service.inventory.alerts import Alerts
from bitebyte.service.inventory.batches import Batches
from bitebyte.service.inventory.deliveries import Deliveries
from bitebyte.service.inventory.ingredients import Inventory
from bitebyte.service.inventory.merges import IngredientMerges
from bitebyte.service.inventory.reversals import StockReversals
from bitebyte.service.inventory.stock_files import StockFiles
from bitebyte.service.inventory.stock_levels import StockLevels
from bitebyte.service.inventory.stock_outlook import StockOutlook
from bitebyte.service.inventory.stocktakes import Stocktakes
from bitebyte.service.inventory.threshold_offers import ThresholdOffers
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.tokens import TokenSource
from bitebyte.service.menu.branding import BarLooks
from bitebyte.service.menu.choices import Choices
from bitebyte.service.menu.favourites import FavouriteDrinks
from bitebyte.service.menu.host_notes import HostNotes
from bitebyte.service.menu.images import Images
from bitebyte.service.menu.menu import Menus
from bitebyte.service.menu.menu_imports import MenuImports
from bitebyte.service.menu.menu_report import MenuReports
from bitebyte.service.menu.menu_search import MenuSearch
from bitebyte.service.menu.prices import Prices
from bitebyte.service.menu.products import Products
from bitebyte.service.menu.recipe_kinds import RecipeKinds
from bitebyte.service.menu.recipe_links import RecipeLinks
from bitebyte.service.menu.recipes import Recipes
from bitebyte.service.menu.translations import Translations
from bitebyte.service.notifications.delivery import Courier
from bitebyte.service.notifications.destinations import Destinations
from bitebyte.service.notifications.events import Events
from bitebyte.service.notifications.inbox import Inbox
from bitebyte.service.notifications.mail_quota import MailQuota
from bitebyte.service.notifications.mail_settings import MailSetup
from bitebyte.service.notifications.push_subscriptions import PushSubscribing
from bitebyte.service.notifications.receipt_mail import ReceiptMail
from bitebyte.service.notifications.webhooks import WebhookEndpoints
from bitebyte.service.orders.order_edits import OrderEdits
from bitebyte.service.orders.order_meter import OrderMeter
from bitebyte.service.orders.order_search import OrderSearch
from bitebyte.service.orders.order_stories import OrderStories
from bitebyte.service.orders.orders import Ordering
from bitebyte.service.orders.placement import OrderPlacement
from bitebyte.service.orders.queue import Queueing
from bitebyte.service.orders.quotes import Quoting
from bitebyte.service.outbound.mailer import Mailer
from bitebyte.service.outbound.page_client import PageClient
from bitebyte.service.outbound.public_client import PublicClient
from bitebyte.service.sales.cashiers import Cashiers
from bitebyte.service.sales.counter_sales import Sales
from bitebyte.service.sales.exports import TillExports
from bitebyte.service.sales.reports import Reports
from bitebyte.service.shelf.kind_changes import KindChanges
from bitebyte.service.shelf.own_bottles import OwnBottles
from bitebyte.service.shelf.shelf_additions import ShelfAdditions
from bitebyte.service.shelf.shelf_links import ShelfLinks
from bitebyte.service.shelf.shelves import Shelves
from bitebyte.service.shelf.to_check import ToCheck
from bitebyte.telemetry.metrics import Metrics


@dataclass(frozen=True)
class Services:
    accounts: Accounts
    administrators: Administrators
    alerts: Alerts
    bar_settings: BarSettings
    bars: Bars
    batches: Batches
    cashiers: Cashiers
    choices: Choices
    cluster: Cluster
    deliveries: Deliveries
    reversals: StockReversals
    merges: IngredientMerges
    destinations: Destinations
    email_addresses: EmailAddresses
    events: Events
    favourites: FavouriteDrinks
    first_start: FirstStart
    images: Images
    inbox: Inbox
    inventory: Inventory
    looks: BarLooks
    mail_setup: MailSetup
    mailer: Mailer
    menu_imports: MenuImports
    stock_files: StockFiles
    menu_reports: MenuReports
    menu_search: MenuSearch
    menus: Menus
    moderation: Moderation
    order_meter: OrderMeter
    ordering: Ordering
    order_edits: OrderEdits
    password_resets: PasswordResets
    placing: OrderPlacement
    payment_links: PaymentLinks
    policies: Policies
    prices: Prices
    products: Products
    push: PushSubscribing
    queueing: Queueing
    quoting: Quoting
    receipt_mail: ReceiptMail
    recipe_kinds: RecipeKinds
    recipe_links: RecipeLinks
    recipes: Recipes
    reports: Reports
    sales: Sales
    second_factors: SecondFactors
    sessions: Sessions
    own_bottles: OwnBottles
    shelves: Shelves
    staff: Staffing
    stock_levels: StockLevels
    stock_outlook: StockOutlook
    stocktakes: Stocktakes
    tables: Tables
    tabs: Tabs
    till_exports: TillExports
    translations: Translations
    webhooks: WebhookEndpoints
    file_thread: FileThread = field(default_factory=FileThread)
    oidc: SingleSignOn | None = None
    """None unless an OpenID Connect provider is configured."""

    @cached_property
    def gate(self) -> AccessGate:
        """The access gate. It is not a field, so that `Services` cannot be built without it."""
        return AccessGate(self.bars.backend, self.bars)

    @cached_property
    def backups(self) -> SiteBackups:
        return SiteBackups(self.bars.backend, self.administrators)

    @cached_property
    def order_search(self) -> OrderSearch:
        return OrderSearch(self.bars.backend, self.bars, self.ordering, self.file_thread)

    @cached_property
    def order_stories(self) -> OrderStories:
        return OrderStories(self.bars.backend, self.bars, self.ordering, self.tabs)

    @cached_property
    def shelf_additions(self) -> ShelfAdditions:
        return ShelfAdditions(self.bars.backend, self.bars, self.shelves, self.stock_levels)

    @property
    def api_keys(self) -> ApiKeys:
        return ApiKeys(self.bars.backend, self.bars)

    @property
    def kind_changes(self) -> KindChanges:
        return KindChanges(self.bars.backend, self.bars)

    @property
    def to_check(self) -> ToCheck:
        return ToCheck(self.bars.backend, self.bars, self.kind_changes)

    @property
    def shelf_links(self) -> ShelfLinks:
        return ShelfLinks(self.bars.backend, self.bars, self.merges, self.products)

    @property
    def host_notes(self) -> HostNotes:
        return HostNotes(self.bars.backend, self.bars, self.products, self.inventory)

    @property
    def recipe_books(self) -> RecipeBooks:
        return RecipeBooks(self.bars.backend, self.bars)

    @property
    def threshold_offers(self) -> ThresholdOffers:
        return ThresholdOffers(self.bars.backend, self.bars)

    @cached_property
    def party_plans(self) -> PartyPlans:
        return PartyPlans(self.bars.backend, self.bars)


def build_services(
    backend: Backend,
    *,
    new_token: TokenSource,
    metrics: Metrics,
    webhook_client: PublicClient,
    page_client: PageClient | None = None,
    oidc: OidcProvider | None = None,
) -> Services:
    administrators = Administrators(backend)
    bars = Bars(backend)
    backend.admit = AccessGate(backend, bars).admit_command
    bar_settings = BarSettings(backend, bars)
    passwords = Passwords()
    throttle = AttemptThrottle(backend)
    order_meter = OrderMeter(metrics.orders)
    menu_search = MenuSearch(backend, bars)
    ordering = Ordering(backend, bars, order_meter)
    file_thread = FileThread()
    recipes = Recipes(backend, bars, file_thread)
    products = Products(backend, bars, recipes)
    images = Images(backend, bars, products)
    tabs = Tabs(backend, bars)
    looks = BarLooks(backend, bars)
    inventory = Inventory(backend, bars, metrics.stock)
    stock_levels = StockLevels(backend, bars, inventory, metrics.stock)
    menu_imports = MenuImports(backend, bars, file_thread)
    translations = Translations(backend, bars)
    mailer, mail_quota = Mailer(backend, webhook_client), MailQuota(backend.clock)
    courier = Courier(backend, webhook_client, mailer)
    push = PushSubscribing(backend, webhook_client)
    return Services(
        accounts=Accounts(backend, passwords, throttle),
        administrators=administrators,
        alerts=Alerts(backend, bars),
        bar_settings=bar_settings,
        bars=bars,
        batches=Batches(backend, inventory),
        cashiers=Cashiers(backend, bars, passwords, new_token),
        choices=Choices(backend, bars, products),
        cluster=Cluster(backend),
        deliveries=Deliveries(backend, bars, metrics.stock),
        reversals=StockReversals(backend, bars),
        merges=IngredientMerges(backend, bars),
        destinations=Destinations(backend, administrators, mailer, courier, push, mail_quota),
        email_addresses=EmailAddresses(backend, mailer, new_token),
        events=Events(backend, bars),
        favourites=FavouriteDrinks(backend, bars),
        file_thread=file_thread,
        first_start=FirstStart(backend, bars, bar_settings, passwords),
        images=images,
        inbox=Inbox(backend),
        inventory=inventory,
        looks=looks,
        mail_setup=MailSetup(backend, administrators, mailer, webhook_client),
        mailer=mailer,
        stock_files=StockFiles(backend, bars, file_thread),
        menu_imports=menu_imports,
        menu_reports=MenuReports(backend, bars),
        menu_search=menu_search,
        menus=Menus(backend, bars, looks, menu_search),
        moderation=Moderation(backend, administrators, bars, BarExports(backend)),
        oidc=oidc and SingleSignOn(backend, oidc, passwords, new_token, metrics.requests),
        order_meter=order_meter,
        ordering=ordering,
        order_edits=OrderEdits(backend, bars, ordering, Tabs(backend, bars)),
        placing=OrderPlacement(backend, bars, order_meter),
        password_resets=PasswordResets(backend, passwords, throttle, mailer, new_token),
        payment_links=PaymentLinks(backend, webhook_client),
        policies=Policies(backend, administrators, new_token),
        prices=Prices(backend, bars),
        products=products,
        push=push,
        queueing=Queueing(backend, bars, ordering),
        quoting=Quoting(backend, bars),
        receipt_mail=ReceiptMail(Tabs(backend, bars), bars, mailer, mail_quota),
        recipe_kinds=RecipeKinds(backend, bars),
        recipe_links=RecipeLinks(bars, images, file_thread, page_client),
        recipes=recipes,
        reports=Reports(backend, bars),
        sales=Sales(backend, bars, tabs, order_meter),
        second_factors=SecondFactors(backend),
        sessions=Sessions(backend, passwords, throttle, new_token, metrics.requests),
        own_bottles=OwnBottles(backend, bars, file_thread),
        shelves=Shelves(
            backend,
            bars,
            inventory,
            menu_imports,
            looks,
            translations,
        ),
        staff=Staffing(backend, bars, new_token),
        stock_levels=stock_levels,
        stock_outlook=StockOutlook(backend, bars),
        stocktakes=Stocktakes(backend, bars),
        tables=Tables(backend, bars, throttle, new_token),
        tabs=tabs,
        till_exports=TillExports(backend, bars),
        translations=translations,
        webhooks=WebhookEndpoints(backend, bars, new_token, webhook_client),
    )
