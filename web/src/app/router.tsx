import {
  createRootRoute,
  createRoute,
  createRouter,
  lazyRouteComponent,
  type RouteComponent,
} from "@tanstack/react-router";
import { parseAccountSearch } from "~/app/account-search";
import { NotFound } from "~/app/not-found";
import { guestPage, page, staffPage } from "~/app/page-loading";
import { RootLayout } from "~/app/root-layout";
import { RouteError } from "~/app/route-error";
import { MenuRoute } from "~/app/routes/menu-route";

const rootRoute = createRootRoute({ component: RootLayout, notFoundComponent: NotFound });

function atRoot<Path extends string>(path: Path, component: RouteComponent) {
  return createRoute({ getParentRoute: () => rootRoute, path, component });
}

/** A page that leads on to the path in its `next` parameter. */
function withNext<Path extends string>(path: Path, component: RouteComponent) {
  return createRoute({ getParentRoute: () => rootRoute, path, component, validateSearch: parseAccountSearch });
}

const workBarRoute = atRoot("/work/$bar", staffPage("work", "WorkBarLayout"));

/** A page below `/work/$bar` for all of that bar's staff. */
function forStaff<Path extends string>(path: Path, component: RouteComponent) {
  return createRoute({ getParentRoute: () => workBarRoute, path, component });
}

/** A page below `/work/$bar` in whose place other staff are told to ask an owner. */
function forOwners<Path extends string>(path: Path, component: RouteComponent) {
  return createRoute({ getParentRoute: () => workBarRoute, path, component, staticData: { isForOwners: true } });
}

// The menu is in the main bundle and every other page is lazy-loaded, so that guests download no staff code.
const loadAccount = () => import("~/app/routes/account-route");
const loadCart = () => import("~/app/routes/cart-route");
const loadHome = () => import("~/app/routes/home-route");
const loadNotifications = () => import("~/app/routes/notifications-route");
const loadOrders = () => import("~/app/routes/orders-route");
const loadOwnTab = () => import("~/app/routes/own-tab-route");
const loadShortLink = () => import("~/app/routes/short-link-route");
const tabsPage = staffPage("tabs", "TabsRoute"); // Shared, so that the list keeps its search and scroll position.

const routeTree = rootRoute.addChildren([
  atRoot("/", lazyRouteComponent(loadHome, "HomeRoute")),
  atRoot("/bars/$bar", MenuRoute),
  atRoot("/bars/$bar/tables/$tableId", MenuRoute), // A table's QR code.
  atRoot("/t", guestPage(loadShortLink, "ShortLinkRoute")),
  atRoot("/bars/$bar/cart", guestPage(loadCart, "CartRoute")),
  atRoot("/bars/$bar/tab", page(loadOwnTab, "OwnTabRoute")), // Payment providers send guests back to this address.
  atRoot("/orders", guestPage(loadOrders, "OrdersRoute")),
  atRoot("/orders/$orderId", guestPage(loadOrders, "OrderRoute")),
  atRoot("/notifications", guestPage(loadNotifications, "NotificationsRoute")),

  withNext("/sign-in", page(loadAccount, "SignInRoute")),
  withNext("/register", page(loadAccount, "RegisterRoute")),
  atRoot("/sign-in/oidc", page(loadAccount, "OidcRoute")),
  atRoot("/forgot-password", page(loadAccount, "ForgotPasswordRoute")),
  atRoot("/reset-password", page(loadAccount, "ResetPasswordRoute")),
  atRoot("/confirm-email", page(loadAccount, "ConfirmEmailRoute")),
  atRoot("/profile", page(loadAccount, "ProfileRoute")),

  atRoot("/bars/$bar/pickup", staffPage("pickup", "PickupView")),
  atRoot("/cluster", staffPage("cluster", "ClusterRoute")),
  atRoot("/admin", staffPage("admin", "AdminRoute")),
  atRoot("/invitation", staffPage("admin", "InvitationRoute")),
  atRoot("/notifications/settings", staffPage("notificationSettings", "NotificationSettingsRoute")),
  atRoot("/join/$bar", staffPage("staff", "JoinRoute")),
  atRoot("/work", staffPage("work", "WorkRoute")),

  workBarRoute.addChildren([
    forStaff("/", staffPage("work", "BoardRoute")),
    forStaff("/orders", staffPage("work", "HistoryRoute")),
    forStaff("/orders/$orderId", staffPage("orderStory", "StoryView")),

    forStaff("/register", staffPage("tabs", "RegisterRoute")),
    forStaff("/tabs", tabsPage),
    forStaff("/tabs/$tabId", tabsPage),
    forStaff("/till", staffPage("tabs", "TillRoute")),
    forOwners("/tab-settings", staffPage("tabs", "TabSettingsRoute")),

    forStaff("/drinks", staffPage("drinks", "DrinksRoute")),
    forOwners("/drinks/new", staffPage("drink", "NewDrinkRoute")),
    forOwners("/drinks/order", staffPage("drink", "ArrangeRoute")),
    forOwners("/drinks/prices", staffPage("drink", "PricesRoute")),
    forOwners("/drinks/$productId", staffPage("drink", "DrinkRoute")),
    forOwners("/drinks/$productId/choices", staffPage("drink", "ChoicesRoute")),
    forOwners("/menu", staffPage("upload", "UploadRoute")),
    forStaff("/classics", staffPage("classics", "ClassicsRoute")),

    forStaff("/stock", staffPage("stock", "StockRoute")),
    forStaff("/stock/$ingredientId", staffPage("stock", "MovementsRoute")),
    forStaff("/stocktake", staffPage("stock", "StocktakeRoute")),
    forStaff("/shopping", staffPage("stock", "ShoppingRoute")),
    forStaff("/past-stock", staffPage("stock", "PastStockRoute")),
    forStaff("/import/$kind", staffPage("stockUpload", "StockUploadRoute")),
    forStaff("/alerts", staffPage("alerts", "AlertsRoute")),

    forOwners("/reports", staffPage("reports", "ReportsRoute")),
    forOwners("/settings", staffPage("settings", "SettingsRoute")),
    forOwners("/setup", staffPage("settings", "SetupRoute")),
    forOwners("/translations", staffPage("settings", "TranslationsRoute")),
    forStaff("/share", staffPage("share", "ShareRoute")),
    forStaff("/tables", staffPage("tables", "TablesView")),
    forStaff("/staff", staffPage("staff", "StaffView")),
    forOwners("/audit", staffPage("staff", "AuditRoute")),
    forOwners("/webhooks", staffPage("webhooks", "WebhooksView")),
    forOwners("/keys", staffPage("keys", "ApiKeysView")),
  ]),
]);

export const router = createRouter({
  routeTree,
  scrollRestoration: true,
  defaultPreload: "intent",
  // Each route catches its own errors, so that the staff shell outlives a failing page.
  defaultErrorComponent: RouteError,
});
