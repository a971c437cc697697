import { useId, useRef, useState, type KeyboardEvent } from "react";
import field from "~/components/field.module.css";
import type { SelectOption } from "~/lib/imports/targets";

interface TableSelectProps {
  label: string;
  value: string;
  options: readonly SelectOption[];
  onChange(value: string): void;
}

/**
 * A select for a choice that uploads the file again and can replace other choices. Arrow keys and letters change a
 * closed select at every step, so their choice applies only on Enter or when the focus leaves.
 */
export function TableSelect({ label, value, options, onChange }: TableSelectProps) {
  const id = useId();
  const [draft, setDraft] = useState<string | null>(null);
  const isStepping = useRef(false);
  const apply = (chosen: string | null) => {
    isStepping.current = false;
    setDraft(null);
    if (chosen !== null && chosen !== value) onChange(chosen);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const opensList = event.altKey || event.key === "Enter" || (event.key === " " && draft === null);
    isStepping.current = !opensList;
    if (event.key !== "Enter" || draft === null) return;
    event.preventDefault();
    apply(draft);
  };
  const showOptions = (group?: string) =>
    options
      .filter((option) => option.group === group)
      .map((option) => (
        <option key={option.value} value={option.value}>
          {option.label}
        </option>
      ));
  return (
    <div className={field.field}>
      <label className={field.label} htmlFor={id}>
        {label}
      </label>
      <select
        id={id}
        className={field.input}
        value={draft ?? value}
        onKeyDown={onKeyDown}
        onKeyUp={() => (isStepping.current = false)}
        onBlur={() => apply(draft)}
        onChange={(event) => (isStepping.current ? setDraft : apply)(event.currentTarget.value)}
      >
        {showOptions()}
        {[...new Set(options.flatMap(({ group }) => group ?? []))].map((group) => (
          <optgroup key={group} label={group}>
            {showOptions(group)}
          </optgroup>
        ))}
      </select>
    </div>
  );
}
