import { useCallback, useState } from "react";

/** Measures the width in pixels of the element that gets `ref`. It is 0 until the element is mounted. */
export function useWidth(): [ref: (element: HTMLElement | null) => (() => void) | undefined, widthPx: number] {
  const [width, setWidth] = useState(0);
  const ref = useCallback((element: HTMLElement | null) => {
    if (element === null) return undefined;
    // The observer reports only after the first frame, which would show a chart without any width.
    setWidth(element.clientWidth);
    const observer = new ResizeObserver(([entry]) => setWidth(Math.floor(entry?.contentRect.width ?? 0)));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, width];
}
