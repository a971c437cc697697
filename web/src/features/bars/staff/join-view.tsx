import { t } from "@lingui/core/macro";
import { Form } from "~/components/staff/form";
import { useJoin } from "./api";

/** The form that accepts an invitation to a bar's staff. */
export function JoinView({ bar, code, onDone }: { bar: string; code: string; onDone(): void }) {
  const join = useJoin(bar);
  return <Form submit={t`Join the staff`} status={join} onSubmit={() => join.mutate(code, { onSuccess: onDone })} />;
}
