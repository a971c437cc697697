import { getRouteApi } from "@tanstack/react-router";
import { StoryView } from "~/features/orders/story/story-view";

const route = getRouteApi("/work/$bar/orders/$orderId");

export function OrderStoryRoute() {
  const { bar, orderId } = route.useParams();
  return <StoryView bar={bar} orderId={orderId} />;
}
