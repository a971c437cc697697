import { afterEach, expect, it, vi } from "vitest";
import { guardTaps } from "./tap-guard";

afterEach(() => void vi.useRealTimers());

function addList(place: { top: number }) {
  const list = document.createElement("ul");
  const row = list.appendChild(document.createElement("li"));
  row.getBoundingClientRect = () => new DOMRect(0, place.top, 100, 50);
  document.body.append(list);
  const stop = guardTaps(list);
  const remove = () => {
    stop?.();
    list.remove();
  };
  return { isGuarded: () => row.style.pointerEvents === "none", remove };
}

it("guards a row until 400 ms after its last move, even if the first list has gone", async () => {
  vi.useFakeTimers();
  const place = { top: 100 };
  const [first, second] = [addList({ top: 0 }), addList(place)];
  await vi.advanceTimersByTimeAsync(300);
  expect([first.isGuarded(), second.isGuarded()]).toEqual([true, true]);
  place.top = 0;
  first.remove();
  await vi.advanceTimersByTimeAsync(300);
  expect(second.isGuarded()).toBe(true);
  await vi.advanceTimersByTimeAsync(200);
  expect(second.isGuarded()).toBe(false);
  second.remove();
});
