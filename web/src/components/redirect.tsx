import { useLocation, useMatch, useRouter, type NavigateOptions } from "@tanstack/react-router";
import { useEffect, useRef } from "react";

/**
 * Redirects once, unless the user is already on the way to another page.
 *
 * A page stays mounted while the next one loads. The router's own `Navigate` would override that navigation, and would
 * loop, because it navigates again whenever its props change.
 */
export function Redirect(options: NavigateOptions) {
  const router = useRouter();
  const page = useMatch({ strict: false, select: ({ id }) => id });
  const location = useLocation();
  const destination = useRef<NavigateOptions | null>(options);
  useEffect(() => {
    // A tap can move the router on between the render and this effect.
    const isStaying = [location, router.latestLocation].every((at) =>
      router.matchRoutes(at).some(({ id }) => id === page),
    );
    if (!isStaying || destination.current === null) return;
    void router.navigate({ ...destination.current, replace: true });
    destination.current = null;
  }, [router, page, location]);
  return null;
}
