import { useLayoutEffect, useState } from "react";

/** The element in the site's header that staff pages fill. The header has only the slot, so guests load none of this. */
export function useHeaderSlot(): HTMLElement | null {
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  // oxlint-disable-next-line react/set-state-in-effect -- the slot may be mounted in the same commit
  useLayoutEffect(() => setSlot(document.getElementById("staff-nav")), []);
  return slot;
}
