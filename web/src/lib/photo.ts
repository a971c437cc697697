/** The API's upload limits that hold for every image format. Phone photos can reach 200 megapixels and 40 MB. */
const BYTES_MAX = 10 * 1024 * 1024;
const PIXELS_MAX = 25_000_000;
/** The longest side after scaling down. The API stores at most 1,024 pixels. */
const SHRUNK_SIDE = 1_536;
const JPEG_QUALITY = 0.92;

async function shrink(file: File): Promise<Blob> {
  const photo = await createImageBitmap(file);
  try {
    const { width, height } = photo;
    if (file.size <= BYTES_MAX && width * height <= PIXELS_MAX) return file;
    const scale = Math.min(1, SHRUNK_SIDE / Math.max(width, height));
    const canvas = new OffscreenCanvas(Math.ceil(width * scale), Math.ceil(height * scale));
    const drawing = canvas.getContext("2d");
    if (drawing === null) return file;
    drawing.imageSmoothingQuality = "high";
    drawing.drawImage(photo, 0, 0, canvas.width, canvas.height);
    // Formats other than JPEG may have transparency, which PNG keeps.
    const type = file.type === "image/jpeg" ? file.type : "image/png";
    return await canvas.convertToBlob({ type, quality: JPEG_QUALITY });
  } finally {
    photo.close();
  }
}

/** Returns the body and headers for a photo upload, and scales the photo down if it exceeds the API's limits. A file
 * that the browser cannot decode is sent unchanged, so that the API reports the error. */
export async function photoUpload(file: File): Promise<{ body: Blob; headers: Record<string, string> }> {
  const body = await shrink(file).catch(() => file);
  return { body, headers: { "Content-Type": body.type } };
}
