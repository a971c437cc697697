import { startTransition, useEffect, useRef, useState } from "react";

const listeners = new WeakMap<Element, () => void>();
let observer: IntersectionObserver | undefined;

/** One for all: a hundred of their own would cost more than they spare. */
function observe(element: Element, onNear: () => void): () => void {
  observer ??= new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) if (isIntersecting) listeners.get(target)?.();
    },
    { rootMargin: "300px" }, // Three drinks ahead of a thumb.
  );
  listeners.set(element, onNear);
  observer.observe(element);
  return () => observer?.unobserve(element);
}

/** Whether the element has been near the screen yet. `isNearAtFirst` spares the wait where that is known. */
export function useNear<T extends Element>(isNearAtFirst: boolean) {
  const ref = useRef<T>(null);
  const [isNear, setIsNear] = useState(isNearAtFirst);
  useEffect(() => {
    if (isNear || ref.current === null) return undefined;
    return observe(ref.current, () => startTransition(() => setIsNear(true)));
  }, [isNear]);
  return { ref, isNear };
}
