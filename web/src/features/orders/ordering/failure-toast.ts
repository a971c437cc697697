import { t } from "@lingui/core/macro";
import { useRouter } from "@tanstack/react-router";
import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";

/** Returns a function that reports a failed order to a guest who has left the cart page, which shows errors itself. */
export function useFailureToast() {
  const router = useRouter();
  return (error: unknown) => {
    if (router.state.location.pathname.endsWith("/cart")) return;
    showToast(`${t`Your order hasn’t been confirmed.`} ${describeError(error)}`, { isBad: true });
  };
}
