import { readStored, writeStored } from "~/lib/storage";
import { createStore, useStore } from "~/lib/store";
import { DENSITIES, type Density } from "./density";

/** The width of a receipt printer's paper roll, in millimetres. */
export type PaperWidth = "58" | "80";

/** The board's settings. Each device stores its own. */
export interface DeviceSettings {
  density: Density | "auto";
  /** Whether keyboard shortcuts are enabled. */
  hasKeys: boolean;
  /** The `KeyboardEvent.key` that the foot pedal sends. */
  pedal: string | null;
  chimes: boolean;
  staysAwake: boolean;
  paper: PaperWidth;
  printsTickets: boolean;
}

const DEFAULTS: DeviceSettings = {
  density: "auto",
  hasKeys: true,
  pedal: null,
  chimes: true,
  staysAwake: false,
  paper: "80",
  printsTickets: false,
};
const STORED_AS = "board";

/** Parses stored settings. Missing or unknown values get their defaults. */
export function parseSettings(stored: unknown): DeviceSettings {
  const known = (typeof stored === "object" && stored !== null ? stored : {}) as Partial<DeviceSettings>;
  return {
    density: DENSITIES.find((density) => density === known.density) ?? DEFAULTS.density,
    hasKeys: known.hasKeys !== false,
    pedal: typeof known.pedal === "string" ? known.pedal : null,
    chimes: known.chimes !== false,
    staysAwake: known.staysAwake === true,
    paper: known.paper === "58" ? "58" : DEFAULTS.paper,
    printsTickets: known.printsTickets === true,
  };
}

const settings = createStore(readStored(STORED_AS, parseSettings) ?? DEFAULTS);

export function useDeviceSettings(): DeviceSettings {
  return useStore(settings);
}

/** Updates the given settings and saves them in the browser. */
export function changeDeviceSettings(change: Partial<DeviceSettings>): void {
  settings.set(parseSettings({ ...settings.get(), ...change }));
  writeStored(STORED_AS, settings.get());
}
