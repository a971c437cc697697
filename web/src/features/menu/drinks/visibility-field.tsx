import { t } from "@lingui/core/macro";
import { Choice } from "~/components/field";
import type { Product } from "./api";

interface VisibilityFieldProps {
  status: Product["status"];
  onChange(status: Product["status"]): void;
}

/** The editor's choice of whether guests see the drink. */
export function VisibilityField({ status, onChange }: VisibilityFieldProps) {
  return (
    <Choice
      legend={t`Visibility`}
      name="status"
      value={status}
      onChange={onChange}
      options={[
        ["active", t`Visible`],
        ["hidden", t`Hidden`],
        ["archived", t`Archived`],
      ]}
    />
  );
}
