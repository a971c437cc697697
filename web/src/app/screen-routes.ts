import { createRoute, type AnyRoute } from "@tanstack/react-router";
import { staffPage } from "~/app/page-loading";

/** Creates the routes for the public status screens: pickup and cluster. */
export function createScreenRoutes<Parent extends AnyRoute>(rootRoute: Parent) {
  return [
    createRoute({
      getParentRoute: () => rootRoute,
      path: "/bars/$bar/pickup",
      component: staffPage("pickup", "PickupRoute"),
    }),
    createRoute({ getParentRoute: () => rootRoute, path: "/cluster", component: staffPage("cluster", "ClusterRoute") }),
  ] as const;
}
