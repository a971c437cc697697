import { createRoute, type AnyRoute } from "@tanstack/react-router";
import { staffPage } from "~/app/page-loading";

/** Creates the route for the public pickup screen. */
export function createScreenRoutes<Parent extends AnyRoute>(rootRoute: Parent) {
  return [
    createRoute({
      getParentRoute: () => rootRoute,
      path: "/bars/$bar/pickup",
      component: staffPage("pickup", "PickupRoute"),
    }),
  ] as const;
}
