import { createRoute, type AnyRoute } from "@tanstack/react-router";
import { staffPage } from "~/app/page-loading";

/** Creates the staff routes for editing drinks and prices, for an ingredient's stock history and for one order. */
export function createEditorRoutes<Parent extends AnyRoute>(workBarRoute: Parent) {
  return [
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/drinks/new",
      component: staffPage("drink", "NewDrinkRoute"),
    }),
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/drinks/order",
      component: staffPage("drink", "ArrangeRoute"),
    }),
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/drinks/$productId",
      component: staffPage("drink", "DrinkRoute"),
    }),
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/stock/$ingredientId",
      component: staffPage("stock", "MovementsRoute"),
    }),
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/drinks/prices",
      component: staffPage("drink", "PricesRoute"),
    }),
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/drinks/$productId/choices",
      component: staffPage("drink", "ChoicesRoute"),
    }),
    createRoute({
      getParentRoute: () => workBarRoute,
      path: "/orders/$orderId",
      component: staffPage("orderStory", "OrderStoryRoute"),
    }),
  ] as const;
}
