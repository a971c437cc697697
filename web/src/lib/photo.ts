/** What the API takes of every format. Phones take photos of up to 200 megapixels and 40 MB. */
const BYTES_MAX = 10 * 1024 * 1024;
const PIXELS_MAX = 25_000_000;
/** The API keeps 1,024 pixels at most. */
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
    // Anything but a JPEG may be transparent.
    const type = file.type === "image/jpeg" ? file.type : "image/png";
    return await canvas.convertToBlob({ type, quality: JPEG_QUALITY });
  } finally {
    photo.close();
  }
}

/** Body and headers that upload a photo, scaled down if the API would refuse it for its size. A file that the
 * browser cannot read goes as it is, and the API says what is wrong with it. */
export async function photoUpload(file: File): Promise<{ body: Blob; headers: Record<string, string> }> {
  const body = await shrink(file).catch(() => file);
  return { body, headers: { "Content-Type": body.type } };
}
