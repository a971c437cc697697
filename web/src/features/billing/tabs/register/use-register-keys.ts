import { useEffect, type RefObject } from "react";

const SEARCH = "input[type=search]";

/** Moves the focus to the button that ends the sale. */
export function focusPayment(): void {
  document.querySelector<HTMLElement>("[data-ends-sale]")?.focus();
}

/**
 * Lets a keyboard run the register: a letter starts a search, and Ctrl+Enter goes to the payment. When the focused control
 * disappears or is disabled, the focus goes to the search. After a tap it goes to the ticket, which opens no keyboard.
 */
export function useRegisterKeys(ref: RefObject<HTMLFieldSetElement | null>): void {
  useEffect(() => {
    const register = ref.current;
    if (register === null) return undefined;
    const search = register.querySelector<HTMLElement>(SEARCH);
    const ticket = register.querySelector<HTMLElement>("section[tabindex]");
    const isBehindDialog = () => register.closest("[inert]") !== null;
    let input: "keys" | "pointer" | undefined;

    const keepFocus = () => {
      const focused = document.activeElement;
      const isLost = focused === document.body || focused === ticket || focused?.matches(":disabled");
      if (input === undefined || !isLost || isBehindDialog()) return;
      (input === "keys" && !register.disabled ? search : ticket)?.focus({ preventScroll: true });
    };

    const onKeyDown = (event: KeyboardEvent) => {
      input = "keys";
      const hasModifier = event.ctrlKey || event.metaKey;
      if (isBehindDialog()) return;
      // Enter adds a drink, then goes to Cash, then pays. Holding it down must not do all three.
      if (event.key === "Enter" && (event.repeat || hasModifier)) {
        event.preventDefault();
        if (hasModifier) focusPayment();
      } else if (!hasModifier && !event.altKey && /^[\p{L}\p{N}]$/u.test(event.key)) {
        if (!document.activeElement?.matches("input:not([type=radio], [type=checkbox]), select")) search?.focus();
      }
    };

    const observer = new MutationObserver(keepFocus);
    observer.observe(register, { subtree: true, childList: true, attributeFilter: ["disabled"] });
    const stop = new AbortController();
    addEventListener("keydown", onKeyDown, { capture: true, signal: stop.signal });
    addEventListener("pointerdown", () => (input = "pointer"), { capture: true, signal: stop.signal });
    return () => {
      observer.disconnect();
      stop.abort();
    };
  }, [ref]);
}
