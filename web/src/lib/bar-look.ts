import { useEffect, useLayoutEffect } from "react";
import type { BarAnswer } from "~/client/types.gen";
import { accentProperties } from "~/lib/accent";
import { useBarTimezone } from "~/lib/bar-timezone";
import { createStore, useStore } from "~/lib/store";

/** The look of the bar whose pages are open: its colours on the page, and who it is for the header. */

type Look = BarAnswer["look"];

const NO_LOOK: Look = { accent_color: null, language: null, logo: null, photograph: null };

/** How the bar looks. Answers of the version before, which a device may have kept, say nothing of it. */
export function lookOf(bar: BarAnswer | null | undefined): Look {
  return (bar as Partial<BarAnswer> | null | undefined)?.look ?? NO_LOOK;
}

const worn = createStore<BarAnswer | null>(null);

/** The bar that a guest is at; null on all other pages. */
export function useCurrentBar(): BarAnswer | null {
  return useStore(worn);
}

/** Colours the page. Returns a function that gives it back its own colours. */
function wear(color: string): () => void {
  const { style, dataset } = document.documentElement;
  for (const [property, value] of accentProperties(color)) style.setProperty(property, value);
  dataset.accent = color;
  return () => delete dataset.accent;
}

/** Gives the page the look and the time zone of `bar` for as long as the component is on it. */
export function useBarLook(bar: BarAnswer | undefined): void {
  const color = lookOf(bar).accent_color;
  useBarTimezone(bar);
  useEffect(() => {
    worn.set(bar ?? null);
    return () => worn.set(null);
  }, [bar]);
  // Before the page is painted: afterwards it would flash, and be styled twice.
  useLayoutEffect(() => (color === null ? undefined : wear(color)), [color]);
}
