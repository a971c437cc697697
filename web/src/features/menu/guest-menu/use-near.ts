import { startTransition, useEffect, useRef, useState } from "react";

const listeners = new WeakMap<Element, () => void>();
let observer: IntersectionObserver | undefined;

/** All elements share one observer, because a hundred separate ones would cost more than they save. */
function observe(element: Element, onNear: () => void): () => void {
  observer ??= new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) if (isIntersecting) listeners.get(target)?.();
    },
    { rootMargin: "300px" }, // About three drinks beyond the viewport.
  );
  listeners.set(element, onNear);
  observer.observe(element);
  return () => observer?.unobserve(element);
}

/** Whether the element has come near the viewport yet. `isNearAtFirst` skips waiting for the observer. */
export function useNear<T extends Element>(isNearAtFirst: boolean) {
  const ref = useRef<T>(null);
  const [isNear, setIsNear] = useState(isNearAtFirst);
  useEffect(() => {
    if (isNear || ref.current === null) return undefined;
    return observe(ref.current, () => startTransition(() => setIsNear(true)));
  }, [isNear]);
  return { ref, isNear };
}
