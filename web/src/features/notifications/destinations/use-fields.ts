import { useState } from "react";
import { ApiProblem } from "~/lib/problem";

/** A form's text values, and the props that tie a field to its value and to the server's error for it. */
export function useFields<Name extends string>(initial: Record<Name, string>, error: unknown) {
  const [values, setValues] = useState(initial);
  const problems = error instanceof ApiProblem ? error.errors : [];
  const field = (name: Name) => ({
    value: values[name],
    error: problems.find(({ pointer }) => pointer === `/${name}`)?.message,
    onChange: ({ target: { value } }: { target: { value: string } }) =>
      setValues((before) => ({ ...before, [name]: value })),
  });
  return { values, setValues, field };
}
