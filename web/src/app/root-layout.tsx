import { t } from "@lingui/core/macro";
import { useQueryClient } from "@tanstack/react-query";
import { Outlet, useLocation, useMatchRoute, useRouter } from "@tanstack/react-router";
import { lazy, Suspense, useEffect, type ComponentType } from "react";
import { Toasts } from "~/components/toasts";
import { SiteHeader } from "~/app/site-header";
import { Tabs } from "~/app/tabs";
import { waitingBar } from "~/features/orders/ordering/waiting-bar";
import { useAccount, useProfile } from "~/lib/session";
import { withCatalogues } from "~/lib/language";
import { useStore } from "~/lib/store";

// Without a network only the service worker has it. Where there is none, the cart's page says the same.
const WaitingStrip = lazy(() =>
  withCatalogues(() => import("~/features/orders/ordering/waiting-strip"), ["order"])().then(
    ({ WaitingStrip }) => ({ default: WaitingStrip }),
    () => ({ default: () => null }),
  ),
);

const ReadyBanner = lazy<ComponentType>(() =>
  withCatalogues(() => import("~/features/orders/ordering/ready-banner"), ["order"])().then(
    (module) => ({ default: module.ReadyBanner }),
    () => ({ default: () => null }),
  ),
);

/** Puts the focus on the new page, so that a screen reader and the tab key begin there. */
function useFocusOnNavigation(): void {
  const router = useRouter();
  useEffect(
    () =>
      router.subscribe("onRendered", ({ fromLocation, pathChanged }) => {
        if (pathChanged && fromLocation !== undefined) document.getElementById("main")?.focus({ preventScroll: true });
      }),
    [router],
  );
}

/** Gives whoever signs in the favourites that this device has kept for them. */
function useFavouritesMove(): void {
  const accountId = useAccount()?.id;
  const queryClient = useQueryClient();
  useEffect(() => {
    if (accountId === undefined) return;
    void import("~/features/menu/guest-menu/mark-favourite")
      .then(({ moveFavourites }) => moveFavourites(queryClient))
      .catch(() => undefined); // With the next page that is loaded.
  }, [accountId, queryClient]);
}

export function RootLayout() {
  useFavouritesMove();
  useProfile();
  useFocusOnNavigation();
  const waiting = useStore(waitingBar);
  const account = useAccount();
  const isGuestPage = useLocation({ select: ({ pathname }) => !/^\/(work|admin)\b/.test(pathname) });
  // A screen on the wall is only looked at.
  const isScreen = useMatchRoute()({ to: "/bars/$bar/pickup" }) !== false;
  if (isScreen) return <Outlet />;
  return (
    <>
      <a className="skip-link" href="#main">
        {t`Skip to content`}
      </a>
      <SiteHeader />
      {waiting !== null && (
        <Suspense>
          <WaitingStrip {...waiting} />
        </Suspense>
      )}
      {account !== null && isGuestPage && (
        <Suspense>
          <ReadyBanner key={account.id} />
        </Suspense>
      )}
      <Outlet />
      <Tabs />
      <Toasts />
    </>
  );
}
