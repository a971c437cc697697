import { t } from "@lingui/core/macro";
import { ApiProblem, describeError, isProblem } from "~/lib/problem";

/** What the fields of one item of a list in a form get. */
export interface Part<T> {
  value: T;
  /** From 1. */
  number: number;
  /** What the server has against a field of it. */
  errorAt(field: string): string | undefined;
  onChange(change: Partial<T>): void;
  onRemove(): void;
}

type ErrorAt = Part<unknown>["errorAt"];

/** The items of the list that a request has as `field`. */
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

/** The properties of a `Field` for a text of an item. */
export function textOf<K extends string, T extends Record<K, string>>(part: Part<T>, field: K) {
  return {
    value: part.value[field],
    error: part.errorAt(field),
    onChange: (event: { currentTarget: HTMLInputElement }) =>
      part.onChange({ [field]: event.currentTarget.value } as Partial<T>),
  };
}

/** Names the first field at fault, which may have no input of its own. */
export function describeFailure(error: unknown): string {
  const fault = (error instanceof ApiProblem ? error.errors[0]?.message : undefined) ?? describeError(error);
  return isProblem(error, "stale_version") ? `${fault} ${t`Save again to overwrite their changes.`}` : fault;
}

/** The `If-Match` of a form: the version that it was filled from, or any once its user was told of a newer one. */
export function matching(version: number, lastError: unknown) {
  return { "If-Match": isProblem(lastError, "stale_version") ? "*" : `"${version}"` };
}
