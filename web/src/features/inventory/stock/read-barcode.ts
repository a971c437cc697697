/** Returns the barcode in the camera's current frame, or null. */
export type ReadBarcode = (video: HTMLVideoElement) => Promise<string | null>;

interface Detector {
  detect(source: HTMLVideoElement): Promise<{ rawValue: string }[]>;
}

interface DetectorClass {
  new (options: { formats: string[] }): Detector;
  getSupportedFormats(): Promise<string[]>;
}

const FORMATS = ["ean_13", "ean_8", "upc_a"]; // The formats that are printed on bottles.

/** Uses the browser's barcode detector if there is one, and otherwise loads a library on demand. */
export async function createBarcodeReader(): Promise<ReadBarcode> {
  const Native = (globalThis as { BarcodeDetector?: DetectorClass }).BarcodeDetector;
  const known = (await Native?.getSupportedFormats().catch(() => [])) ?? [];
  if (Native !== undefined && FORMATS.every((format) => known.includes(format))) {
    const detector = new Native({ formats: [...FORMATS, ...known.filter((format) => format === "upc_e")] });
    return async (video) => (await detector.detect(video))[0]?.rawValue ?? null;
  }
  const { readBarcodeOf } = await import("./barcode-library");
  return async (video) => readBarcodeOf(video);
}

/** Normalizes a barcode as the server stores it, with a UPC as an EAN that starts with 0. Returns null if invalid. */
export function normalizeBarcode(typed: string): string | null {
  const digits = typed.replaceAll(/[\s-]/g, "");
  if (!/^(\d{8}|\d{12,14})$/.test(digits)) return null;
  const code = expandUpcE(digits) ?? digits;
  return code.length === 12 ? `0${code}` : code;
}

/** Expands a UPC-E, as found on small cans, to its UPC-A. Returns null for any other code. */
function expandUpcE(digits: string): string | null {
  if (!/^0\d{7}$/.test(digits)) return null;
  const mode = Number(digits[6]);
  const body =
    mode < 3
      ? `${digits.slice(0, 3)}${mode}0000${digits.slice(3, 6)}`
      : mode < 5
        ? `${digits.slice(0, mode + 1)}00000${digits.slice(mode + 1, 6)}`
        : `${digits.slice(0, 6)}0000${mode}`;
  const code = body + digits.slice(7);
  const weighed = code.split("").reduce((sum, digit, at) => sum + Number(digit) * (at % 2 === 0 ? 3 : 1), 0);
  return weighed % 10 === 0 ? code : null;
}
