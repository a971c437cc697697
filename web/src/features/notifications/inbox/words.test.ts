import { expect, it } from "vitest";
import { describe as describeNotification } from "./words";
import type { Notification } from "./api";

const notification = (kind: string, subject: string, reason = ""): Notification => ({
  id: "1",
  kind,
  at: "2026-01-01T00:00:00Z",
  is_read: false,
  bar: { id: "2", slug: "owl", name: "Owl" },
  subject_id: "3",
  subject_name: subject,
  reason,
});

it.each([
  ["order.ready", "12", "", "Order 12 is ready"],
  ["stock.low", "Gin", "threshold", "Low stock: Gin"],
  ["stock.low", "Gin", "shortage", "Not enough Gin for an order"],
  ["staff.joined", "Ada", "", "Ada joined the staff"],
  ["moon.rose", "Luna", "", "moon.rose: Luna"],
])("describes a %s notification about %s (%s) as “%s”", (kind, subject, reason, words) => {
  expect(describeNotification(notification(kind, subject, reason))).toBe(words);
});
