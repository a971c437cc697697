import BarcodeFormat from "@zxing/library/esm/core/BarcodeFormat";
import BinaryBitmap from "@zxing/library/esm/core/BinaryBitmap";
import DecodeHintType from "@zxing/library/esm/core/DecodeHintType";
import RGBLuminanceSource from "@zxing/library/esm/core/RGBLuminanceSource";
import GlobalHistogramBinarizer from "@zxing/library/esm/core/common/GlobalHistogramBinarizer";
import MultiFormatUPCEANReader from "@zxing/library/esm/core/oned/MultiFormatUPCEANReader";

// Only the EAN and UPC modules are imported, because the whole library is ten times the size.
const hints = new Map([[DecodeHintType.POSSIBLE_FORMATS, [BarcodeFormat.EAN_13, BarcodeFormat.EAN_8]]]);
const reader = new MultiFormatUPCEANReader(hints);
const canvas = document.createElement("canvas");
const WIDTH_MAX = 960; // Enough to resolve a barcode that fills half of the frame.

/** Decodes an EAN or UPC in the middle of the frame, even upside down. Returns null if there is none. */
export function readBarcodeOf(video: HTMLVideoElement): string | null {
  const scale = Math.min(1, WIDTH_MAX / video.videoWidth);
  canvas.width = Math.round(video.videoWidth * scale);
  canvas.height = Math.round(video.videoHeight * scale);
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (context === null || canvas.width === 0 || canvas.height === 0) return null;
  context.drawImage(video, 0, 0, canvas.width, canvas.height);
  const { data, width, height } = context.getImageData(0, 0, canvas.width, canvas.height);
  const light = new Uint8ClampedArray(width * height);
  for (let index = 0; index < light.length; index += 1) {
    const at = index * 4;
    light[index] = ((data[at] ?? 0) + 2 * (data[at + 1] ?? 0) + (data[at + 2] ?? 0)) / 4;
  }
  const picture = new BinaryBitmap(new GlobalHistogramBinarizer(new RGBLuminanceSource(light, width, height)));
  try {
    return reader.decode(picture, hints).getText();
  } catch {
    return null; // The library throws if it finds no barcode.
  }
}
