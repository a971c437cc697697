import { act, renderHook } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { playChime, prepareChime, useIsChimeMuted } from "./chime";

/** A fake `AudioContext`, shared by all tests because a page has only one. As on iOS, resuming it can fail. */
const audio = {
  state: "running",
  mayResume: true,
  currentTime: 0,
  onstatechange: () => undefined,
  become(state: string) {
    this.state = state;
    this.onstatechange();
  },
  async resume() {
    if (!this.mayResume) throw new DOMException("A call is active.", "InvalidStateError");
    this.become("running");
  },
};
let notes = 0;

class Sound {
  gain = { setValueAtTime: () => undefined, exponentialRampToValueAtTime: () => undefined };
  connect = (next: unknown) => next;
  start = () => void (notes += 1);
  stop = () => undefined;
}

function openAudio() {
  return audio;
}

beforeEach(() => {
  notes = 0;
  Object.assign(audio, { state: "running", mayResume: true });
  vi.stubGlobal("AudioContext", openAudio);
  vi.stubGlobal("OscillatorNode", Sound);
  vi.stubGlobal("GainNode", Sound);
  vi.stubGlobal("navigator", {}); // No `userActivation`.
});

afterEach(() => vi.unstubAllGlobals());

it("plays the chime in a browser without the userActivation API", async () => {
  playChime();
  await expect.poll(() => notes).toBe(2);
});

it("resumes audio after an iOS interruption, and plays the chime", async () => {
  audio.become("interrupted");
  playChime();
  await expect.poll(() => notes).toBe(2);
});

it("reports the chime as muted while audio cannot resume, and unmutes it on the next tap", async () => {
  const end = prepareChime();
  const { result, unmount } = renderHook(useIsChimeMuted);
  audio.mayResume = false;
  await act(async () => audio.become("interrupted"));
  await act(async () => playChime());
  expect([result.current, notes]).toEqual([true, 0]);
  audio.mayResume = true;
  await act(async () => document.body.click());
  expect([result.current, notes]).toEqual([false, 0]);
  unmount();
  end();
});
