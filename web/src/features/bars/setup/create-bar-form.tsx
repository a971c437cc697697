import { t } from "@lingui/core/macro";
import { Trans } from "@lingui/react/macro";
import { useMemo, useState } from "react";
import { Button } from "~/components/button";
import { Field, Select } from "~/components/field";
import { KindChoice } from "~/components/kind-choice";
import { Form } from "~/components/staff/form";
import { Disclosure } from "~/components/staff/section";
import { SetupNotice } from "~/components/setup-notice";
import { Notice } from "~/components/states";
import type { BarKind } from "~/lib/bar-kind";
import { fieldError } from "~/lib/field-error";
import { formatLocale } from "~/lib/language";
import { usePolicies } from "~/lib/policies";
import { useProfile } from "~/lib/session";
import { useFreeSlug, useOpenBar } from "./api";
import styles from "./bar-setup.module.css";
import { deviceTimezone, guessCurrency, listCurrencies } from "~/lib/currencies";

/** Creates a bar. Only the name is required; the other fields have guessed defaults. */
export function CreateBarForm({ onDone }: { onDone?(slug: string): void }) {
  const isAllowed = useProfile().data?.may_open_bar !== false;
  const policies = usePolicies();
  const timezone = deviceTimezone();
  const [name, setName] = useState("");
  const [kind, setKind] = useState<BarKind>("home");
  const [ownAddress, setOwnAddress] = useState<string | null>(null);
  const [currency, setCurrency] = useState(() => guessCurrency(timezone));
  const currencies = useMemo(() => listCurrencies(formatLocale()), []);
  const open = useOpenBar();
  const free = useFreeSlug(ownAddress ?? name);
  const nameError = fieldError(open.error, "/name");
  const addressError = ownAddress === null ? undefined : fieldError(open.error, "/slug");
  const isTaken = ownAddress !== null && ownAddress !== "" && free?.startsWith(`${ownAddress}-`) === true;

  const submit = () =>
    open.mutate(
      { name: name.trim(), kind, address: ownAddress, currency, timezone },
      { onSuccess: ({ slug }) => onDone?.(slug) },
    );

  const currencyField = <Select label={t`Currency`} value={currency} options={currencies} onChange={setCurrency} />;

  if (!isAllowed && open.isIdle && policies.awaits_setup) return <SetupNotice />;
  if (!isAllowed && open.isIdle)
    return (
      <Notice tone="plain">
        {policies.bar_opening === "nobody"
          ? t`This site isn’t accepting new bars.`
          : t`You need an invitation. Ask this site’s administrator for a link.`}
      </Notice>
    );
  return (
    <Form isLarge submit={t`Create bar`} status={open} onSubmit={submit}>
      <Field
        label={t`Bar name`}
        placeholder={t`The Late Lime`}
        required
        maxLength={120}
        autoComplete="organization"
        value={name}
        error={nameError}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      {ownAddress !== null && (
        <Field
          label={t`Web address`}
          required
          maxLength={40}
          value={ownAddress}
          autoCapitalize="none"
          spellCheck={false}
          autoComplete="off"
          error={addressError}
          onChange={(event) => setOwnAddress(event.currentTarget.value)}
        />
      )}
      {free !== undefined && (
        <p className={styles.address} role="status">
          <span>
            {isTaken && t`This web address is already taken.`}{" "}
            <Trans>
              Your menu will be at{" "}
              <strong>
                {location.host}/bars/{free}
              </strong>
            </Trans>
          </span>
          {ownAddress === null && (
            <Button look="quiet" aria-label={t`Change web address`} onClick={() => setOwnAddress(free)}>
              {t`Change`}
            </Button>
          )}
        </p>
      )}
      <KindChoice value={kind} onChange={setKind} />
      {kind === "venue" ? (
        currencyField
      ) : (
        <Disclosure title={t`Currency, if you add prices later: ${currency}`}>{currencyField}</Disclosure>
      )}
    </Form>
  );
}
