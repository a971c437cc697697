import type { KeyboardEvent } from "react";

/** Enter goes on to the next field: half a drink must not be saved by a thumb. */
export function goOnWithEnter(event: KeyboardEvent<HTMLFormElement>): void {
  if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
  event.preventDefault();
  const fields = [...event.currentTarget.querySelectorAll<HTMLInputElement>("input:not([type=checkbox])")];
  fields[fields.indexOf(event.target) + 1]?.focus();
}
