"""Wires together all use cases of one node."""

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
from bitebyte.service.shelf.shelves import Shelves
from bitebyte.telemetry.metrics import Metrics


class Services:
    """One instance of each use case. Each is built after those that it uses."""

    def __init__(
        self,
        backend: Backend,
        *,
        new_token: TokenSource,
        metrics: Metrics,
        webhook_client: PublicClient,
        page_client: PageClient | None = None,
        oidc: OidcProvider | None = None,
    ) -> None:
        self.administrators = administrators = Administrators(backend)
        self.bars = bars = Bars(backend)
        self.cluster = Cluster(backend)
        self.file_thread = file_thread = FileThread()
        self.mailer = mailer = Mailer(backend, webhook_client)
        passwords, throttle = Passwords(), AttemptThrottle(backend)

        self.accounts = Accounts(backend, passwords, throttle)
        self.email_addresses = EmailAddresses(backend, mailer, new_token)
        self.oidc = oidc and SingleSignOn(backend, oidc, passwords, new_token, metrics.requests)
        """None unless an OpenID Connect provider is configured."""
        self.password_resets = PasswordResets(backend, passwords, throttle, mailer, new_token)
        self.second_factors = SecondFactors(backend)
        self.sessions = Sessions(backend, passwords, throttle, new_token, metrics.requests)

        self.api_keys = ApiKeys(backend, bars)
        self.bar_settings = BarSettings(backend, bars)
        self.staff = Staffing(backend, bars, new_token)
        self.tables = Tables(backend, bars, throttle, new_token)

        self.gate = AccessGate(backend, bars)
        backend.admit = self.gate.admit_command
        self.backups = SiteBackups(backend, administrators)
        self.first_start = FirstStart(backend, bars, self.bar_settings, passwords)
        self.moderation = Moderation(backend, administrators, bars, BarExports(backend))
        self.policies = Policies(backend, administrators, new_token)

        self.inventory = Inventory(backend, bars, metrics.stock)
        self.alerts = Alerts(backend, bars)
        self.batches = Batches(backend, self.inventory)
        self.deliveries = Deliveries(backend, bars, metrics.stock)
        self.merges = IngredientMerges(backend, bars)
        self.reversals = StockReversals(backend, bars)
        self.stock_files = StockFiles(backend, bars, file_thread)
        self.stock_levels = StockLevels(backend, bars, self.inventory, metrics.stock)
        self.stock_outlook = StockOutlook(backend, bars)
        self.stocktakes = Stocktakes(backend, bars)

        self.recipes = Recipes(backend, bars, file_thread)
        self.products = Products(backend, bars, self.recipes)
        self.looks = BarLooks(backend, bars)
        self.translations = Translations(backend, bars)
        self.choices = Choices(backend, bars, self.products)
        self.favourites = FavouriteDrinks(backend, bars)
        self.host_notes = HostNotes(backend, bars, self.products, self.inventory)
        self.images = Images(backend, bars, self.products)
        self.menu_imports = MenuImports(backend, bars, file_thread)
        self.menu_reports = MenuReports(backend, bars)
        self.menu_search = MenuSearch(backend, bars)
        self.menus = Menus(backend, bars, self.looks, self.menu_search)
        self.prices = Prices(backend, bars)
        self.recipe_links = RecipeLinks(bars, self.images, file_thread, page_client)

        self.party_plans = PartyPlans(backend, bars)
        self.recipe_books = RecipeBooks(backend, bars)

        self.shelves = Shelves(
            backend, bars, self.inventory, self.menu_imports, self.looks, self.translations
        )
        self.kind_changes = KindChanges(backend, bars)
        self.own_bottles = OwnBottles(backend, bars, file_thread)
        self.shelf_additions = ShelfAdditions(backend, bars, self.shelves, self.stock_levels)

        self.payment_links = PaymentLinks(backend, webhook_client)
        self.tabs = Tabs(backend, bars)

        self.order_meter = OrderMeter(metrics.orders)
        self.ordering = Ordering(backend, bars, self.order_meter)
        self.order_edits = OrderEdits(backend, bars, self.ordering, self.tabs)
        self.order_search = OrderSearch(backend, bars, self.ordering, file_thread)
        self.order_stories = OrderStories(backend, bars, self.ordering, self.tabs)
        self.placing = OrderPlacement(backend, bars, self.order_meter)
        self.queueing = Queueing(backend, bars, self.ordering)
        self.quoting = Quoting(backend, bars)

        self.cashiers = Cashiers(backend, bars, passwords, new_token)
        self.reports = Reports(backend, bars)
        self.sales = Sales(backend, bars, self.tabs, self.order_meter)
        self.till_exports = TillExports(backend, bars)

        courier, quota = Courier(backend, webhook_client, mailer), MailQuota(backend.clock)
        self.push = PushSubscribing(backend, webhook_client)
        self.destinations = Destinations(backend, administrators, mailer, courier, self.push, quota)
        self.events = Events(backend, bars)
        self.inbox = Inbox(backend)
        self.mail_setup = MailSetup(backend, administrators, mailer, webhook_client)
        self.receipt_mail = ReceiptMail(self.tabs, bars, mailer, quota)
        self.webhooks = WebhookEndpoints(backend, bars, new_token, webhook_client)
