import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { Notice } from "~/components/states";
import { ApiProblem, describeError } from "~/lib/problem";
import { useSitDown } from "./api";
import styles from "./tables.module.css";

interface SitDownFormProps {
  bar: string;
  tableId: string;
  /** From the scanned address; empty if somebody types it. */
  code: string;
  onDone(): void;
}

/** Ordering from a table, without an account: a name to call, and the code that the table shows. */
export function SitDownForm({ bar, tableId, code: scannedCode, onDone }: SitDownFormProps) {
  const [name, setName] = useState("");
  const [code, setCode] = useState(scannedCode);
  const sitDown = useSitDown(bar, tableId);
  const codeError = sitDown.error instanceof ApiProblem ? sitDown.error.messageAt("/code") : undefined;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    sitDown.mutate({ code, display_name: name.trim() }, { onSuccess: onDone });
  };
  return (
    <form className={styles.form} onSubmit={submit}>
      <Field
        label={t`Your name`}
        hint={t`We’ll call this name when your drink is ready.`}
        name="name"
        autoComplete="nickname"
        required
        maxLength={120}
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      {(scannedCode === "" || codeError !== undefined) && (
        <Field
          label={t`Table code`}
          hint={t`Enter the code on your table, or ask at the bar.`}
          name="code"
          autoComplete="one-time-code"
          autoCapitalize="characters"
          required
          maxLength={16}
          value={code}
          error={codeError}
          onChange={(event) => setCode(event.currentTarget.value)}
        />
      )}
      {sitDown.isError && <Notice tone="bad">{describeError(sitDown.error)}</Notice>}
      <Button
        type="submit"
        look="primary"
        large
        disabled={sitDown.isPending || name.trim() === "" || code.trim() === ""}
      >
        {t`Start ordering`}
      </Button>
    </form>
  );
}
