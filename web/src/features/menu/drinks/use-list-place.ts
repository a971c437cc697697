import { useRouter } from "@tanstack/react-router";
import { useEffect, useLayoutEffect, useState } from "react";
import type { Sorting } from "~/components/staff/table";

export interface ListView {
  query: string;
  filter: "all" | "unavailable" | "archived";
  sorting: Sorting | null;
}

/** The list's state when the user left it for a child page, such as the editor. */
let kept: { bar: string; view: ListView; top: number } | undefined;

/** The list's search, filter and order. They and the scroll position are restored on return from the editor. */
export function useListPlace(bar: string) {
  const router = useRouter();
  const [restored] = useState(() => (kept?.bar === bar ? kept : undefined));
  const [view, setView] = useState<ListView>(restored?.view ?? { query: "", filter: "all", sorting: null });

  useEffect(
    () =>
      router.subscribe("onBeforeNavigate", ({ fromLocation, toLocation }) => {
        const list = `/work/${bar}/drinks`;
        if (fromLocation?.pathname === list && toLocation.pathname.startsWith(`${list}/`))
          kept = { bar, view, top: scrollY };
      }),
    [router, bar, view],
  );

  useLayoutEffect(() => {
    kept = undefined;
    if (restored === undefined) return undefined;
    const restore = () => scrollTo({ top: restored.top, behavior: "instant" });
    restore();
    // The router scrolls to the top once it has rendered, which can be after this effect.
    const stop = router.subscribe("onRendered", ({ toLocation }) => {
      stop();
      if (toLocation.pathname === `/work/${bar}/drinks`) restore();
    });
    return stop;
  }, [router, bar, restored]);

  return [view, (change: Partial<ListView>) => setView((before) => ({ ...before, ...change }))] as const;
}
