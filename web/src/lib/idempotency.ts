/**
 * Creates the key that all attempts at one change share, so that the server applies the change only once.
 *
 * The key is 128 random bits. `crypto.randomUUID` needs HTTPS, and home bars often use plain HTTP.
 */
export function createIdempotencyKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}
