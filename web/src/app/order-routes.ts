import { createRoute, type AnyRoute } from "@tanstack/react-router";
import { staffPage } from "~/app/page-loading";

/** Creates the staff routes for the board and the order history. */
export function createOrderRoutes<Parent extends AnyRoute>(workBarRoute: Parent) {
  return [
    createRoute({ getParentRoute: () => workBarRoute, path: "/", component: staffPage("work", "BoardRoute") }),
    createRoute({ getParentRoute: () => workBarRoute, path: "/orders", component: staffPage("work", "HistoryRoute") }),
  ] as const;
}
