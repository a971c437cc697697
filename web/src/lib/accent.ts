/** The accent colours of a bar, made from the one that its owner has picked so that all text stays readable. */

type Rgb = readonly [red: number, green: number, blue: number];
type Scheme = "light" | "dark";

/** What `styles/tokens.css` calls `--accent`, `--accent-strong`, `--on-accent`, `--accent-wash` and `--lamp`. */
export interface Accent {
  accent: string;
  strong: string;
  onAccent: string;
  wash: string;
  lamp: string;
}

const TEXT_CONTRAST_MIN = 4.5; // WCAG 2.2, 1.4.3, for text of any size.
const SHAPE_CONTRAST_MIN = 3; // 1.4.11: borders and marks that say something.

interface Ground {
  /** Whatever the accent stands on, as in `styles/tokens.css`. */
  surfaces: readonly string[];
  /** Text on the accent. */
  onAccent: string;
  /** Where colours go until they can be read. */
  away: Rgb;
  washAlpha: number;
}

export const GROUNDS: Readonly<Record<Scheme, Ground>> = {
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

const STEPS = 50; // 2 % each: nobody sees the difference.
const HOVER_STEPS = 9; // How far the stronger one is beyond the other at least.

function parse(color: string): Rgb {
  const value = Number.parseInt(color.slice(1, 7), 16);
  return [value >> 16, (value >> 8) & 255, value & 255];
}

function write(color: Rgb): string {
  return `#${color.map((part) => Math.round(part).toString(16).padStart(2, "0")).join("")}`;
}

/** `share` of `other` in `color`, 0 to 1. */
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

/** From 1, the same, to 21, black on white (WCAG 2.2). `wash` lies over `ground`, as strong as its last two digits say. */
export function contrastOf(text: string, ground: string, wash?: string): number {
  const under = wash === undefined ? parse(ground) : lay(wash, parse(ground));
  return contrast(parse(text), under);
}

function lay(wash: string, ground: Rgb): Rgb {
  return mix(ground, parse(wash), Number.parseInt(wash.slice(7, 9), 16) / 255);
}

function withAlpha(color: Rgb, alpha: number): string {
  return write(color) + alpha.toString(16).padStart(2, "0");
}

/** The accent for `color`, `#rrggbb`: itself where that can be read, or else the nearest shade of it that can. */
export function accentOf(color: string, scheme: Scheme): Accent {
  const { surfaces, onAccent, away, washAlpha } = GROUNDS[scheme];
  const grounds = surfaces.map(parse);
  const ink = parse(onAccent);
  const picked = parse(color);
  const shade = (step: number) => write(mix(picked, away, Math.min(step, STEPS) / STEPS));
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
    grounds.every((ground) => contrast(shaded, lay(wash, ground)) >= TEXT_CONTRAST_MIN),
  );
  return { accent, strong: shade(strong), onAccent, wash, lamp: wash };
}

/** The custom properties that colour an element with `data-accent` in both themes. */
export function accentProperties(color: string): [string, string][] {
  return (["light", "dark"] as const).flatMap((theme) =>
    Object.entries(accentOf(color, theme)).map(([part, value]): [string, string] => [`--${theme}-${part}`, value]),
  );
}
