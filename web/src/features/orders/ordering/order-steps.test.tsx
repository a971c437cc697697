import { render } from "@testing-library/react";
import { expect, it } from "vitest";
import { OrderSteps } from "./order-steps";
import type { Order } from "./orders-api";

it("takes back the steps that staff have undone", () => {
  const history = ["placed", "accepted", "preparing", "ready", "accepted"].map((status) => ({
    status,
    at: "2026-01-01T20:00:00Z",
  }));
  const { container } = render(<OrderSteps order={{ status: "accepted", history } as Order} />);
  expect(container.querySelector("[aria-current]")?.textContent).toContain("Accepted");
  expect(container.querySelector("li:last-child")?.textContent).toBe("Ready");
});
