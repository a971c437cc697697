import { t } from "@lingui/core/macro";
import { ApiProblem, describeError, isProblem } from "~/lib/problem";

/** The props for the fields of one list item in a form. */
export interface Part<T> {
  value: T;
  /** The item's position, starting at 1. */
  number: number;
  /** Returns the server's validation error for one of the item's fields. */
  errorAt(field: string): string | undefined;
  onChange(change: Partial<T>): void;
  onRemove(): void;
}

type ErrorAt = Part<unknown>["errorAt"];

/** Builds the props for each item of a list. `field` is the list's name in the request. */
export function partsOf<T>(list: readonly T[], field: string, errorAt: ErrorAt, set: (list: T[]) => void): Part<T>[] {
  return list.map((value, index) => ({
    value,
    number: index + 1,
    errorAt: (inner) => errorAt(`${field}/${index}/${inner}`),
    onChange: (change) => set(list.with(index, { ...value, ...change })),
    onRemove: () => set(list.toSpliced(index, 1)),
  }));
}

export function errorsOf(error: unknown): ErrorAt {
  return (field) => (error instanceof ApiProblem ? error.messageAt(`/${field}`) : undefined);
}

/** Returns the `Field` props for one of an item's text fields. */
export function textOf<K extends string, T extends Record<K, string>>(part: Part<T>, field: K) {
  return {
    value: part.value[field],
    error: part.errorAt(field),
    onChange: (event: { currentTarget: HTMLInputElement }) =>
      part.onChange({ [field]: event.currentTarget.value } as Partial<T>),
  };
}

/** Describes a failed save by its first field error, because that field may have no input of its own. */
export function describeFailure(error: unknown): string {
  const fault = (error instanceof ApiProblem ? error.errors[0]?.message : undefined) ?? describeError(error);
  return isProblem(error, "stale_version") ? `${fault} ${t`Save again to overwrite their changes.`}` : fault;
}

/** Returns a form's `If-Match` header: the version it was filled from, or `*` once the user has seen the conflict. */
export function matching(version: number, lastError: unknown) {
  return { "If-Match": isProblem(lastError, "stale_version") ? "*" : `"${version}"` };
}
