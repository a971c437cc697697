import type { KeyboardEvent } from "react";

/** Makes Enter move to the next field, so that a half-finished drink is not saved by accident. */
export function focusNextOnEnter(event: KeyboardEvent<HTMLFormElement>): void {
  if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
  event.preventDefault();
  const fields = [...event.currentTarget.querySelectorAll<HTMLInputElement>("input:not([type=checkbox])")];
  fields[fields.indexOf(event.target) + 1]?.focus();
}
