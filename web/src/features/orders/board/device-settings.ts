import { readStored, writeStored } from "~/lib/storage";
import { createStore, useStore } from "~/lib/store";
import { DENSITIES, type Density } from "./density";

/** Of a receipt printer's roll, in millimetres. */
export type PaperWidth = "58" | "80";

/** How the board works on this device. Another one behind the same bar has its own. */
export interface DeviceSettings {
  density: Density | "auto";
  /** Whether letters and arrows move orders. */
  hasKeys: boolean;
  /** What the foot pedal sends, as `KeyboardEvent.key` has it. */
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

/** What is stored, as far as this version of the page knows it. */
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

/** Changes what is named, and remembers it for the next evening. */
export function changeDeviceSettings(change: Partial<DeviceSettings>): void {
  settings.set(parseSettings({ ...settings.get(), ...change }));
  writeStored(STORED_AS, settings.get());
}
