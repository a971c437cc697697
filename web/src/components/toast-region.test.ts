import { expect, it } from "vitest";
import { toasts } from "./toast-region";

it("replaces the toast, so that an older Undo never stands beside newer news", () => {
  toasts.show({ text: "Gin is empty.", action: { label: "Undo", onPress: () => undefined } });
  toasts.show({ text: "Saved." });
  expect(toasts.queue.visibleToasts.map(({ content }) => content)).toEqual([{ text: "Saved." }]);
});
