import { i18n } from "@lingui/core";
import type { TransProps } from "@lingui/react";
import { TransNoContext } from "@lingui/react/server";

/** The runtime component for the `<Trans>` macro. It uses the global `i18n`, so it needs no provider. */
export function Translated(props: TransProps) {
  return <TransNoContext {...props} lingui={{ i18n }} />;
}
