/** Replaces the generated client's unused event stream code, so that guests do not download it. */
export function createSseClient(): never {
  throw new Error("Events are followed by lib/event-stream.");
}
