import { act, renderHook } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { useIsAwake, useWakeLock } from "./wake-lock";

class Sentinel extends EventTarget {
  released = false;
  async release() {
    this.released = true;
    this.dispatchEvent(new Event("release"));
  }
}

let locks: Sentinel[] = [];
let isAllowed = false;

async function request() {
  if (!isAllowed) throw new DOMException("", "NotAllowedError");
  locks.push(new Sentinel());
  return locks.at(-1);
}

const countHeld = () => locks.filter(({ released }) => !released).length;
const tap = () =>
  act(async () => {
    isAllowed = true;
    for (const type of ["pointerup", "click"]) document.dispatchEvent(new Event(type));
  });

function useScreen() {
  useWakeLock(true);
  return useIsAwake();
}

beforeEach(() => {
  locks = [];
  isAllowed = false;
  vi.stubGlobal("navigator", { wakeLock: { request } });
});

afterEach(() => vi.unstubAllGlobals());

it("asks again at the next tap after a refusal or a release, and reports the true state", async () => {
  const { result } = renderHook(useScreen);
  expect(result.current).toBe(false);
  await tap();
  expect([result.current, countHeld()]).toEqual([true, 1]);
  await act(async () => locks[0]?.release());
  expect(result.current).toBe(false);
  await tap();
  expect([result.current, countHeld()]).toEqual([true, 1]);
});

it("lets the screen sleep once the page has closed", async () => {
  const { unmount } = renderHook(useScreen);
  await tap();
  unmount();
  await tap();
  expect(countHeld()).toBe(0);
});
