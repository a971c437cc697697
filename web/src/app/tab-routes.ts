import { createRoute, type AnyRoute } from "@tanstack/react-router";
import { page, staffPage } from "~/app/page-loading";

/** A guest's own tab. Payment providers send guests back to this address. */
export function createOwnTabRoute<Parent extends AnyRoute>(rootRoute: Parent) {
  return createRoute({
    getParentRoute: () => rootRoute,
    path: "/bars/$bar/tab",
    component: page(() => import("~/app/routes/own-tab-route"), "OwnTabRoute"),
  });
}

/** Creates the staff routes for the register, tabs and the till. */
export function createTabRoutes<Parent extends AnyRoute>(workBarRoute: Parent) {
  const tabs = staffPage("tabs", "TabsRoute"); // Shared, so that the list keeps its search and scroll position.
  return [
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/register",
      component: staffPage("tabs", "RegisterRoute"),
    }),
    createRoute({ getParentRoute: () => workBarRoute, path: "/tabs", component: tabs }),
    createRoute({ getParentRoute: () => workBarRoute, path: "/tabs/$tabId", component: tabs }),
    createRoute({ getParentRoute: () => workBarRoute, path: "/till", component: staffPage("tabs", "TillRoute") }),
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/tab-settings",
      component: staffPage("tabs", "TabSettingsRoute"),
    }),
  ] as const;
}
