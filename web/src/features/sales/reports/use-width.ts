import { useCallback, useState } from "react";

/** How wide the element is that has the `ref`, in pixels; 0 until it is on the page. */
export function useWidth(): [ref: (element: HTMLElement | null) => (() => void) | undefined, widthPx: number] {
  const [width, setWidth] = useState(0);
  const ref = useCallback((element: HTMLElement | null) => {
    if (element === null) return undefined;
    const observer = new ResizeObserver(([entry]) => setWidth(Math.floor(entry?.contentRect.width ?? 0)));
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, width];
}
