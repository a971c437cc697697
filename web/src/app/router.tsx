import { createRootRoute, createRoute, createRouter, lazyRouteComponent } from "@tanstack/react-router";
import { createAccountRoutes } from "~/app/account-routes";
import { createEditorRoutes } from "~/app/editor-routes";
import { NotFound } from "~/app/not-found";
import { RootLayout } from "~/app/root-layout";
import { RouteError } from "~/app/route-error";
import { createOrderRoutes } from "~/app/order-routes";
import { createOwnerRoutes } from "~/app/owner-routes";
import { guestPage, staffPage } from "~/app/page-loading";
import { MenuRoute } from "~/app/routes/menu-route";
import { createScreenRoutes } from "~/app/screen-routes";
import { createOwnTabRoute, createTabRoutes } from "~/app/tab-routes";
import { createTableRoutes } from "~/app/table-routes";

// The menu is in the main bundle and every other page is lazy-loaded, so that guests download no staff code.
const rootRoute = createRootRoute({ component: RootLayout, notFoundComponent: NotFound });

const homeRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/",
  component: lazyRouteComponent(() => import("~/app/routes/home-route"), "HomeRoute"),
});

const menuRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/bars/$bar",
  component: MenuRoute,
});

const cartRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/bars/$bar/cart",
  component: guestPage(() => import("~/app/routes/cart-route"), "CartRoute"),
});

const ordersRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/orders",
  component: guestPage(() => import("~/app/routes/orders-route"), "OrdersRoute"),
});

const orderRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/orders/$orderId",
  component: guestPage(() => import("~/app/routes/orders-route"), "OrderRoute"),
});

const adminRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/admin",
  component: staffPage("admin", "AdminRoute"),
});

const invitationRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/invitation",
  component: staffPage("admin", "InvitationRoute"),
});

const notificationSettingsRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/notifications/settings",
  component: staffPage("notificationSettings", "NotificationSettingsRoute"),
});

const notificationsRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/notifications",
  component: guestPage(() => import("~/app/routes/notifications-route"), "NotificationsRoute"),
});

const workRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/work",
  component: staffPage("work", "WorkRoute"),
});

const workBarRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/work/$bar",
  component: staffPage("work", "WorkBarLayout"),
});

const stockRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/stock",
  component: staffPage("stock", "StockRoute"),
});

const stocktakeRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/stocktake",
  component: staffPage("stock", "StocktakeRoute"),
});

const importPage = staffPage("stockUpload", "StockUploadRoute");
const importRoute = createRoute({ getParentRoute: () => workBarRoute, path: "/import/$kind", component: importPage });

const shoppingRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/shopping",
  component: staffPage("stock", "ShoppingRoute"),
});

const pastStockRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/past-stock",
  component: staffPage("stock", "PastStockRoute"),
});

const uploadRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/menu",
  component: staffPage("upload", "UploadRoute"),
});

const staffRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/staff",
  component: staffPage("staff", "StaffRoute"),
});

const tablesRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/tables",
  component: staffPage("tables", "TablesRoute"),
});

const auditRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/audit",
  component: staffPage("staff", "AuditRoute"),
});

const reportsRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/reports",
  component: staffPage("reports", "ReportsRoute"),
});

const settingsRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/settings",
  component: staffPage("settings", "SettingsRoute"),
});

const joinRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/join/$bar",
  component: staffPage("staff", "JoinRoute"),
});

const drinksRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/drinks",
  component: staffPage("drinks", "DrinksRoute"),
});

const classicsRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/classics",
  component: staffPage("classics", "ClassicsRoute"),
});

const shareRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/share",
  component: staffPage("share", "ShareRoute"),
});

const alertsRoute = createRoute({
  getParentRoute: () => workBarRoute,
  path: "/alerts",
  component: staffPage("alerts", "AlertsRoute"),
});

const designRoute = createRoute({
  getParentRoute: () => rootRoute,
  path: "/design",
  component: staffPage("design", "DesignRoute"),
});

const routeTree = rootRoute.addChildren([
  homeRoute,
  menuRoute,
  ...createScreenRoutes(rootRoute),
  cartRoute,
  createOwnTabRoute(rootRoute),
  ordersRoute,
  orderRoute,
  ...createAccountRoutes(rootRoute),
  adminRoute,
  invitationRoute,
  notificationsRoute,
  notificationSettingsRoute,
  joinRoute,
  ...createTableRoutes(rootRoute),
  designRoute,
  workRoute,
  workBarRoute.addChildren([
    ...createOrderRoutes(workBarRoute),
    stockRoute,
    stocktakeRoute,
    importRoute,
    shoppingRoute,
    pastStockRoute,
    uploadRoute,
    classicsRoute,
    shareRoute,
    drinksRoute,
    alertsRoute,
    staffRoute,
    tablesRoute,
    auditRoute,
    reportsRoute,
    settingsRoute,
    ...createEditorRoutes(workBarRoute),
    ...createOwnerRoutes(workBarRoute),
    ...createTabRoutes(workBarRoute),
  ]),
]);

export const router = createRouter({
  routeTree,
  scrollRestoration: true,
  defaultPreload: "intent",
  // Each route catches its own errors, so that the staff shell outlives a failing page.
  defaultErrorComponent: RouteError,
});
