import { act, renderHook } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { useIsOnDuty } from "./use-on-duty";

const key = "bitebyte.on-duty.owl";

function writeInAnotherTab(holder: string | null): void {
  if (holder === null) localStorage.removeItem(key);
  else localStorage.setItem(key, JSON.stringify(holder));
  act(() => void dispatchEvent(new StorageEvent("storage", { key })));
}

it("keeps a background tab on duty until another tab opens, and again after that tab closes", () => {
  const hidden = vi.spyOn(document, "hidden", "get").mockReturnValue(false);
  const { result, unmount } = renderHook(() => useIsOnDuty("owl"));
  hidden.mockReturnValue(true);
  act(() => void document.dispatchEvent(new Event("visibilitychange")));
  expect(result.current).toBe(true);
  writeInAnotherTab("other");
  expect(result.current).toBe(false);
  writeInAnotherTab(null);
  expect(result.current).toBe(true);
  unmount();
  expect(localStorage.getItem(key)).toBeNull();
  hidden.mockRestore();
});
