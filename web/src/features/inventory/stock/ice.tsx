import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import type { PartyGarnishAnswer } from "~/client/types.gen";
import { Check } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { readStored, writeStored } from "~/lib/storage";

const TICKED_MS_MAX = 12 * 3_600_000;

/** The ice and uncounted garnishes on a shopping list; `amount` is null if it has no ice. They are not stock, so only this
 * device keeps their ticks. */
export function useIce(bar: string, amount: string | null, garnishes: readonly PartyGarnishAnswer[] = []) {
  const key = `ticked.${bar}`;
  const [ticks, setTicks] = useState(() => readStored(key, recentTicks) ?? []);
  const isBought = (name: string) => ticks.some((tick) => tick.name === name);
  const toggle = (name: string, atMs: number) => {
    const next = isBought(name) ? ticks.filter((tick) => tick.name !== name) : [...ticks, { name, atMs }];
    writeStored(key, next);
    setTicks(next);
  };
  const items = garnishes.map(({ name, servings, fruit_count: count }) => ({
    name,
    detail:
      count === null
        ? plural(servings, { one: "to garnish # drink", other: "to garnish # drinks" })
        : t`${count} for garnishes`,
  }));
  if (amount !== null) items.push({ name: t`Ice`, detail: amount });
  return {
    /** The addition to the shared list. */
    lines: items.filter(({ name }) => !isBought(name)).map(({ name, detail }) => `${name}: ${detail}`),
    row: items.map(({ name, detail }) => (
      <Check key={name} checked={isBought(name)} onChange={() => toggle(name, Date.now())}>
        {name} <Hint>{detail}</Hint>
      </Check>
    )),
  };
}

function recentTicks(stored: unknown): { name: string; atMs: number }[] {
  return Array.isArray(stored) ? stored.filter(({ atMs }) => Date.now() - atMs < TICKED_MS_MAX) : [];
}
