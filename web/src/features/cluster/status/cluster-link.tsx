import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";

/** Leads from a warning to the cluster page. On that page, it is hidden. */
export function ClusterLink() {
  return <Link to="/cluster" activeProps={{ hidden: true }}>{t`View cluster`}</Link>;
}
