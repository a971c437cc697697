/** Runs `work` after the next frame is painted, so that it does not delay the feedback for a tap. */
export function afterPaint(work: () => void): void {
  requestAnimationFrame(() => setTimeout(work));
}
