import { act, renderHook } from "@testing-library/react";
import { afterEach, beforeEach, expect, it } from "vitest";
import { handOverDevice } from "~/lib/account-store";
import { WHOLE_MENU, type Search } from "./search";
import { useSearch } from "./use-search";

const DIET = { without: ["milk"], isAlcoholFree: true } as const;
const SEARCH: Search = { words: "gin", tags: ["sour"], isAvailable: true, ...DIET };

function searchOnOpening(bar: string): Search {
  const { result, unmount } = renderHook(() => useSearch(bar));
  unmount();
  return result.current.search;
}

beforeEach(() => {
  const { result, unmount } = renderHook(() => useSearch("owl"));
  act(() => result.current.setSearch(SEARCH));
  unmount();
});

afterEach(handOverDevice);

it("keeps the words and every filter when the guest returns to the menu", () => {
  expect(searchOnOpening("owl")).toEqual(SEARCH);
});

it("takes only the dietary filters to another bar", () => {
  expect(searchOnOpening("lark")).toEqual({ ...WHOLE_MENU, ...DIET });
});

it("leaves nothing to the next person", () => {
  handOverDevice();
  expect(searchOnOpening("owl")).toEqual(WHOLE_MENU);
});

it("drops the dietary filters after a sign-out in another tab", () => {
  localStorage.removeItem("bitebyte.diet");
  dispatchEvent(new StorageEvent("storage", { key: "bitebyte.diet" }));
  expect(searchOnOpening("lark")).toEqual(WHOLE_MENU);
});
