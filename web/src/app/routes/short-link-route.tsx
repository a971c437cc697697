import { t } from "@lingui/core/macro";
import { useLocation } from "@tanstack/react-router";
import { Page } from "~/components/page";
import { ShortLink } from "~/features/orders/ordering/short-link";

/** The code is in the fragment, which keeps it out of server logs and link previews. */
export function ShortLinkRoute() {
  const code = useLocation({ select: ({ hash }) => hash });
  return (
    <Page title={t`Menu`} width="narrow">
      <ShortLink code={code} />
    </Page>
  );
}
