/** Calls `work` when the next frame is painted: a touch is answered first, and paid for afterwards. */
export function afterPaint(work: () => void): void {
  requestAnimationFrame(() => setTimeout(work));
}
