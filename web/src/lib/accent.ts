/** Derives a bar's accent colours from the colour that its owner picked, so that all text stays readable. */

type Rgb = readonly [red: number, green: number, blue: number];
type Scheme = "light" | "dark";

/** The values of `--accent`, `--accent-strong`, `--on-accent`, `--accent-wash` and `--lamp` in `styles/tokens.css`. */
export interface Accent {
  accent: string;
  strong: string;
  onAccent: string;
  wash: string;
  lamp: string;
}

const TEXT_CONTRAST_MIN = 4.5; // WCAG 2.2, 1.4.3, for text of any size.
const SHAPE_CONTRAST_MIN = 3; // WCAG 1.4.11, for meaningful borders and icons.

interface Background {
  /** The background colours that the accent appears on, copied from `styles/tokens.css`. */
  surfaces: readonly string[];
  /** The colour of text on an accent background. */
  onAccent: string;
  /** The colour (black or white) that is mixed in until the contrast is high enough. */
  away: Rgb;
  washAlpha: number;
}

export const BACKGROUNDS: Readonly<Record<Scheme, Background>> = {
  light: {
    surfaces: ["#f6efe2", "#fffaf0", "#fffdf8", "#ede2cd"],
    onAccent: "#fff6e8",
    away: [0, 0, 0],
    washAlpha: 0x14,
  },
  dark: {
    surfaces: ["#110e18", "#1a1722", "#221e2c", "#16131d"],
    onAccent: "#1d1204",
    away: [255, 255, 255],
    washAlpha: 0x1c,
  },
};

const STEPS = 50; // Each step of 2% is too small to notice.
const HOVER_STEPS = 9; // The minimum number of steps between `accent` and `strong`.

function parse(color: string): Rgb {
  const value = Number.parseInt(color.slice(1, 7), 16);
  return [value >> 16, (value >> 8) & 255, value & 255];
}

function toHex(color: Rgb): string {
  return `#${color.map((part) => Math.round(part).toString(16).padStart(2, "0")).join("")}`;
}

/** Mixes `other` into `color`. `share` ranges from 0 to 1. */
function mix(color: Rgb, other: Rgb, share: number): Rgb {
  const part = (index: 0 | 1 | 2) => color[index] + (other[index] - color[index]) * share;
  return [part(0), part(1), part(2)];
}

function luminance(color: Rgb): number {
  const [red, green, blue] = color.map((part) => {
    const share = part / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as unknown as Rgb;
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(one: Rgb, other: Rgb): number {
  const [dark, light] = [luminance(one), luminance(other)].toSorted((a, b) => a - b) as [number, number];
  return (light + 0.05) / (dark + 0.05);
}

/** Returns the WCAG 2.2 contrast ratio, from 1 to 21. `wash` is a `#rrggbbaa` overlay on `ground`. */
export function contrastOf(text: string, ground: string, wash?: string): number {
  const under = wash === undefined ? parse(ground) : overlay(wash, parse(ground));
  return contrast(parse(text), under);
}

function overlay(wash: string, ground: Rgb): Rgb {
  return mix(ground, parse(wash), Number.parseInt(wash.slice(7, 9), 16) / 255);
}

function withAlpha(color: Rgb, alpha: number): string {
  return toHex(color) + alpha.toString(16).padStart(2, "0");
}

/** Builds the accent colours from `color` (`#rrggbb`), or from its nearest shade that has enough contrast. */
export function accentOf(color: string, scheme: Scheme): Accent {
  const { surfaces, onAccent, away, washAlpha } = BACKGROUNDS[scheme];
  const grounds = surfaces.map(parse);
  const ink = parse(onAccent);
  const picked = parse(color);
  const shade = (step: number) => toHex(mix(picked, away, Math.min(step, STEPS) / STEPS));
  const findStep = (from: number, isReadable: (shaded: Rgb) => boolean) => {
    let step = from;
    while (step < STEPS && !isReadable(parse(shade(step)))) step += 1;
    return step;
  };

  const step = findStep(
    0,
    (shaded) =>
      contrast(shaded, ink) >= TEXT_CONTRAST_MIN &&
      grounds.every((ground) => contrast(shaded, ground) >= SHAPE_CONTRAST_MIN),
  );
  const accent = shade(step);
  const wash = withAlpha(parse(accent), washAlpha);
  const strong = findStep(step + HOVER_STEPS, (shaded) =>
    grounds.every((ground) => contrast(shaded, overlay(wash, ground)) >= TEXT_CONTRAST_MIN),
  );
  return { accent, strong: shade(strong), onAccent, wash, lamp: wash };
}

/** The custom properties that colour an element with `data-accent` in both themes. */
export function accentProperties(color: string): [string, string][] {
  return (["light", "dark"] as const).flatMap((theme) =>
    Object.entries(accentOf(color, theme)).map(([part, value]): [string, string] => [`--${theme}-${part}`, value]),
  );
}
