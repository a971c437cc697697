import { useState } from "react";
import type { DeliveryRequest, PurchaseAnswer } from "~/client/types.gen";
import { createIdempotencyKey } from "~/lib/idempotency";
import { moneyForField } from "~/lib/money";
import { useAccount } from "~/lib/session";
import { readStored, writeStored } from "~/lib/storage";
import type { Ingredient } from "./api";
import { readAmount } from "./typed-amount";

export interface DraftLine {
  id: string;
  amount: string;
  unit: string;
  /** The typed cost, or null until the user enters one. */
  cost: string | null;
  excludesOpened?: boolean;
}

/** The next delivery, built from the ticked shopping list items. This device stores it until it is recorded. */
export interface Draft {
  lines: DraftLine[];
  note: string;
  /** The idempotency key. It is created with the draft, so that two browser tabs cannot record it twice. */
  key: string;
  /** A request that got no definite response. Only this exact request may be resent. */
  sent: { body: DeliveryRequest; atMs: number } | null;
}

export const emptyDraft = (): Draft => ({ lines: [], note: "", key: createIdempotencyKey(), sent: null });

export type DraftState = readonly [Draft, (draft: Draft) => void];

export function useDeliveryDraft(bar: string): DraftState {
  const name = `delivery.${useAccount()?.id}.${bar}`; // Idempotency keys are scoped to an account.
  const [draft, setDraft] = useState(() => readStored(name, (value) => value as Draft | null) ?? emptyDraft());
  const save = (next: Draft) => {
    writeStored(name, next.lines.length === 0 ? null : next);
    setDraft(next);
  };
  return [draft, save];
}

type Purchase = Pick<PurchaseAnswer, "ingredient_id" | "packs" | "pack_unit" | "quantity">;

export function lineOfPurchase({ ingredient_id: id, packs, pack_unit, quantity }: Purchase): DraftLine {
  if (packs !== null && pack_unit !== null) return { id, amount: String(packs), unit: pack_unit, cost: null };
  return { id, amount: quantity?.amount ?? "", unit: quantity?.unit ?? "", cost: null };
}

export const unitOf = (line: DraftLine, { pack, unit }: Ingredient) => line.unit || (pack?.unit ?? unit);

/** Returns the typed cost, or else the number of packs times their last price. */
export function costOf(line: DraftLine, ingredient: Ingredient, currency: string): string {
  if (line.cost !== null) return line.cost;
  const { pack } = ingredient;
  const packs = Number(readAmount(line.amount));
  if (pack === null || pack.price_minor === null || pack.unit !== unitOf(line, ingredient) || !(packs > 0)) return "";
  return moneyForField(Math.round(packs * pack.price_minor), currency);
}

export function requestLine(line: DraftLine, ingredient: Ingredient, currency: string): DeliveryRequest["lines"][0] {
  const [amount, cost] = [readAmount(line.amount), costOf(line, ingredient, currency).trim()];
  return {
    ingredient_id: line.id,
    ...(amount !== "" && { amount, unit: unitOf(line, ingredient) }),
    ...(cost !== "" && { cost }),
    ...(line.excludesOpened && { includes_opened: false }),
  };
}

const KEY_KEPT_MS = 23 * 3_600_000; // The server keeps a key for 24 hours; this allows for clock skew.

export const canSendAgain = ({ sent }: Draft, nowMs: number) =>
  sent === null || Math.abs(nowMs - sent.atMs) < KEY_KEPT_MS;
