import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { accentOf, contrastOf, BACKGROUNDS } from "./accent";

const tokens = readFileSync(join(import.meta.dirname, "../styles/tokens.css"), "utf8");
const SCHEMES = ["light", "dark"] as const;

/** Reads a colour's value from `tokens.css`. */
function token(name: string, scheme: (typeof SCHEMES)[number]): string {
  const [, light = "", dark = ""] = new RegExp(`--${name}: light-dark\\((#\\w+), (#\\w+)\\)`).exec(tokens) ?? [];
  return scheme === "light" ? light : dark;
}

/** Samples the RGB cube with 17 shades per channel, which gives 4,913 colours. */
const SHADES = Array.from({ length: 17 }, (_, index) =>
  Math.min(255, index * 16)
    .toString(16)
    .padStart(2, "0"),
);
const COLORS = SHADES.flatMap((red) => SHADES.flatMap((green) => SHADES.map((blue) => `#${red}${green}${blue}`)));

it("computes the WCAG contrast ratio", () => {
  expect(contrastOf("#000000", "#ffffff")).toBe(21);
  expect(contrastOf("#777777", "#ffffff")).toBeCloseTo(4.48, 2);
});

describe.each(SCHEMES)("in the %s theme", (scheme) => {
  it("uses the same background colours as tokens.css", () => {
    const surfaces = ["page", "surface", "surface-raised", "surface-sunk"].map((name) => token(name, scheme));
    expect(BACKGROUNDS[scheme].surfaces).toEqual(surfaces);
    expect(BACKGROUNDS[scheme].onAccent).toBe(token("on-accent", scheme));
  });

  it("keeps all text readable, whatever colour the owner picks", () => {
    const unreadable = COLORS.filter((color) => {
      const { accent, strong, onAccent, wash, lamp } = accentOf(color, scheme);
      return !(
        contrastOf(onAccent, accent) >= 4.5 &&
        contrastOf(onAccent, strong) >= 4.5 &&
        BACKGROUNDS[scheme].surfaces.every(
          (surface) =>
            contrastOf(strong, surface) >= 4.5 &&
            contrastOf(strong, surface, wash) >= 4.5 &&
            contrastOf(accent, surface) >= 3,
        ) &&
        contrastOf(token("text", scheme), token("page", scheme), lamp) >= 4.5 &&
        contrastOf(token("text-muted", scheme), token("page", scheme), lamp) >= 4.5
      );
    });
    expect(unreadable).toEqual([]);
  });

  it("keeps the site's own text colours readable on every surface, and on their washes", () => {
    const washes = { "accent-strong": "accent-wash", good: "good-wash", warn: "warn-wash", bad: "bad-wash" };
    for (const surface of BACKGROUNDS[scheme].surfaces) {
      for (const text of ["text", "text-muted"]) expect(contrastOf(token(text, scheme), surface)).toBeGreaterThan(4.5);
      for (const [text, wash] of Object.entries(washes))
        expect(contrastOf(token(text, scheme), surface, token(wash, scheme))).toBeGreaterThan(4.5);
    }
  });

  it("leaves an accent colour unchanged if it already has enough contrast", () => {
    const own = token("accent", scheme);
    expect(accentOf(own, scheme).accent).toBe(own);
  });
});
