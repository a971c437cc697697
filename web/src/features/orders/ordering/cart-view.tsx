import { t } from "@lingui/core/macro";
import { useNavigate } from "@tanstack/react-router";
import { useEffect, useRef } from "react";
import { OutageNotice } from "~/components/outage-notice";
import { Notice, Skeleton } from "~/components/states";
import { priceOf } from "~/lib/choices";
import { allergyWarning } from "~/lib/allergens";
import { useAvoided } from "~/lib/avoided";
import { describeContents } from "~/lib/label";
import { joinNames } from "~/lib/lists";
import { formatMoney } from "~/lib/money";
import type { OrderNames } from "~/lib/order-names";
import { describeError, isProblem } from "~/lib/problem";
import { checkLine, describeRetry, labelOf, shortagesOf } from "./cart-facts";
import { CartLineRow } from "./cart-line-row";
import { countInCart, keyOfLine, useCart, type CartLine } from "./cart";
import { changeLine } from "./cart-lines";
import { Checkout, type CheckoutProps } from "./checkout";
import { EmptyCart } from "./empty-cart";
import { usePlaceOrder } from "./place-order";
import { useQuote } from "./quote";
import { useIsJoining } from "./seat";
import { describeSubstitutions } from "~/lib/substitutions";
import styles from "./cart.module.css";
import { UnresolvedOrder } from "./unresolved-order";
import { queueOrder } from "./waiting-order";
import { WaitingOrder } from "./waiting-order-view";
import type { OfferedDrink } from "./ways-out";
import { WaysOut } from "./ways-out-view";

interface CartViewProps extends Pick<CheckoutProps, "NextTab" | "isUnlisted"> {
  barId: string;
  bar: string;
  /** The current menu's drinks, by id. */
  offered: ReadonlyMap<string, OfferedDrink>;
  names: OrderNames;
  currency: string;
  isHome?: boolean;
}

/** The cart page, where a guest edits the order, sees the total and places it. */
export function CartView({ barId, bar, offered, names, currency, isHome = false, isUnlisted, NextTab }: CartViewProps) {
  const cart = useCart(barId);
  const avoided = [...useAvoided(), ...cart.lines.flatMap((line) => line.avoided ?? [])];
  const navigate = useNavigate();
  const { place, sending, placed, isUncertain, error, reset } = usePlaceOrder(barId);
  const sent = sending ?? cart.submission;
  const isLocked = useIsJoining() || sent !== null;
  const { lines } = sent ?? cart;
  const addedCount = countInCart(cart) - countInCart({ lines });
  const { data: quote, isPlaceholderData: isOfOtherCart } = useQuote(
    barId,
    lines,
    !isLocked && placed === undefined,
    offered,
  );
  const shortages = shortagesOf(error, quote);
  const isPaused = quote?.ordering_state === "paused";
  const totalMinor = lines.reduce((sum, { productId, choices, quantity }) => {
    const drink = offered.get(productId);
    return sum + (drink === undefined ? 0 : priceOf(drink, choices).price_minor * quantity);
  }, 0);

  useEffect(() => {
    // Only a guest who is still on the cart page is redirected.
    if (placed !== undefined) void navigate({ to: "/orders/$orderId", params: { orderId: placed.id }, replace: true });
  }, [placed, navigate]);

  // The button is pinned, so the reason for a refusal may be off the screen.
  const list = useRef<HTMLUListElement>(null);
  const isShort = shortagesOf(error).length > 0;
  useEffect(() => {
    if (isShort) list.current?.querySelector("[role=alert]")?.scrollIntoView({ block: "center" });
  }, [isShort]);

  if (placed !== undefined) return <Skeleton rows={2} label={t`Order placed`} />;
  if (lines.length === 0) return <EmptyCart barId={barId} bar={bar} />;

  const change = (index: number, changed: Partial<CartLine>) => {
    reset();
    changeLine(barId, index, changed);
  };

  const labelAt = (line: CartLine, index: number) =>
    labelOf(line, offered.get(line.productId), isOfOtherCart ? undefined : quote?.lines[index]);
  // The previous cart's quote avoids a flicker while a quantity changes, but its lines may have moved.
  const quotedAt = (index: number) => (quote?.lines.length === lines.length ? quote.lines[index] : undefined);
  const warnings = lines.flatMap((line, index) => {
    const warning = allergyWarning(labelAt(line, index), avoided);
    return warning === "" ? [] : { drink: names.drink(line.productId, line.name).text, warning };
  });
  const rows = lines.map((line, index) => checkLine(line, offered.get(line.productId), quotedAt(index), shortages));
  // A shortage is explained once: on its line, or here if only the lines together are too much.
  const lacking = rows.some((row) => row.isInTrouble) ? [] : shortages.map((name) => names.ingredient(name).text);
  const summary = (
    <>
      {!isUncertain && <OutageNotice hasUnconfirmedOrder={sent !== null} />}
      {isPaused && (
        <Notice tone="warn">{t`The bar isn’t taking orders right now. We’ve saved your drinks for later.`}</Notice>
      )}
      {lacking.length > 0 && <Notice tone="warn">{t`Not enough ${joinNames(lacking)}`}</Notice>}
      {error !== null && !isLocked && (
        <Notice tone="bad">{isShort ? t`Your order hasn’t been placed.` : describeError(error)}</Notice>
      )}
      {isUncertain && <Notice tone="warn">{describeRetry(totalMinor)}</Notice>}
      {totalMinor > 0 && (
        <p className={styles.total}>
          <span>{t`Total`}</span>
          <strong className="number">{formatMoney(totalMinor, currency)}</strong>
        </p>
      )}
    </>
  );

  const drinks = (
    <>
      <ul ref={list} className={styles.lines}>
        {rows.map(({ line, drink, quoted, short, isInTrouble }, index) => {
          const label = labelAt(line, index);
          return (
            <CartLineRow
              key={keyOfLine(line)}
              line={line}
              drink={drink}
              names={names}
              isLocked={isLocked}
              short={short}
              replaced={describeSubstitutions(quoted?.substitutions, line.quantity, names)}
              contents={describeContents(label)}
              warning={allergyWarning(label, avoided)}
              onChange={(quantity) => change(index, { quantity })}
              onAllowSubstitutes={(isAllowed) => change(index, { noSubstitutes: !isAllowed })}
            >
              {isInTrouble && !isLocked && (
                <WaysOut
                  barId={barId}
                  line={line}
                  drink={drink}
                  short={short}
                  servingsLeft={quoted?.servings_left ?? drink?.servings_left ?? null}
                  offered={offered}
                  avoided={avoided}
                  names={names}
                  onChange={(quantity) => change(index, { quantity })}
                  onReplace={({ id, name }) => change(index, { productId: id, name, choices: undefined })}
                />
              )}
            </CartLineRow>
          );
        })}
      </ul>
      <div className={styles.messages}>
        {addedCount > 0 && (
          <Notice tone="accent">{t`Anything you’ve added since is saved for your next order.`}</Notice>
        )}
      </div>
    </>
  );

  if (cart.submission?.isWaiting === true)
    return (
      <>
        {drinks}
        {summary}
        <WaitingOrder barId={barId} bar={bar} />
      </>
    );
  if (sent !== null && sending === null)
    return (
      <>
        {drinks}
        {summary}
        <UnresolvedOrder barId={barId} bar={bar} submission={sent} onTryAgain={() => place(totalMinor)} />
      </>
    );
  return (
    <Checkout
      barId={barId}
      bar={bar}
      summary={summary}
      warnings={warnings}
      isHome={isHome}
      isUnlisted={isUnlisted}
      NextTab={NextTab}
      isPlacing={isLocked}
      isFree={totalMinor === 0}
      needsTable={isProblem(error, "table_or_membership_required")}
      onPlace={() => place(totalMinor)}
      onQueue={(sentAtMs) => queueOrder({ barId, bar }, { totalMinor, lines, sentAtMs })}
    >
      {drinks}
    </Checkout>
  );
}
