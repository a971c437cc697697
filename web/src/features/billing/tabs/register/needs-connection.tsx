import { t } from "@lingui/core/macro";
import { Notice } from "~/components/states";

export function NeedsConnection() {
  return <Notice tone="warn">{t`Selling needs a connection. The register continues when it is back.`}</Notice>;
}
