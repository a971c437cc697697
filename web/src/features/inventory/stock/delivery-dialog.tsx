import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { DeliveryRequest } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { IncludesOpened } from "~/components/staff/includes-opened";
import { Hint } from "~/components/staff/section";
import { ErrorState, Notice, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { isFinalRefusal } from "~/lib/failure";
import { fieldError } from "~/lib/field-error";
import { createIdempotencyKey } from "~/lib/idempotency";
import { formatMoney } from "~/lib/money";
import { useNow } from "~/lib/time";
import { useIsHome } from "~/lib/bar-kind";
import { useCurrency, useIngredients, type Ingredient } from "./api";
import {
  canSendAgain,
  costOf,
  emptyDraft,
  requestLine,
  unitOf,
  useDeliveryDraft,
  type DraftLine,
  type DraftState,
} from "./delivery-draft";
import { AddIngredient, AmountFields, IngredientLine } from "./ingredient-lines";
import { RecentDeliveries } from "./recent-deliveries";
import { useReceiveDelivery } from "./restocking-api";
import { useStockCheck } from "./stock-check";
import styles from "./stock.module.css";

/** Opens the delivery dialog. A page that ticks off items passes its own draft as `state`. */
export function DeliveryButton({ bar, state }: { bar: string; state?: DraftState }) {
  const own = useDeliveryDraft(bar);
  const [isOpen, setIsOpen] = useState(false);
  const count = (state ?? own)[0].lines.length;
  const [title, counted] = useIsHome(bar)
    ? [t`Add purchases`, t`Add purchases (${count})`]
    : [t`Receive delivery`, t`Receive delivery (${count})`];
  const close = () => setIsOpen(false);
  return (
    <>
      <Button look="primary" aria-haspopup="dialog" onClick={() => setIsOpen(true)}>
        {count > 0 ? counted : title}
      </Button>
      {isOpen && (
        <Dialog title={title} onClose={close}>
          <DeliverySheet bar={bar} state={state ?? own} onDone={close} />
        </Dialog>
      )}
    </>
  );
}

interface SheetProps {
  bar: string;
  state: DraftState;
  onDone(): void;
}

function DeliverySheet(props: SheetProps) {
  const ingredients = useIngredients(props.bar);
  const currency = useCurrency(props.bar);
  if (ingredients.data === undefined && ingredients.isError)
    return <ErrorState error={ingredients.error} onRetry={() => void ingredients.refetch()} />;
  if (ingredients.data === undefined || currency === undefined) return <Skeleton rows={3} label={t`Loading stock`} />;
  return (
    <div className="stack">
      <DeliveryForm {...props} all={ingredients.data} currency={currency} />
      <RecentDeliveries bar={props.bar} />
    </div>
  );
}

type DeliveryFormProps = SheetProps & { all: Ingredient[]; currency: string };

function DeliveryForm({ bar, state, onDone, all, currency }: DeliveryFormProps) {
  const [draft, save] = state;
  const receive = useReceiveDelivery(bar);
  const isHome = useIsHome(bar);
  const now = useNow(60_000);
  const rows = draft.lines.flatMap((line) => all.filter(({ id }) => id === line.id).map((one) => [line, one] as const));
  const setLines = (changed: DraftLine[]) => {
    receive.reset(); // Its errors name lines by their position.
    save({ ...draft, lines: changed });
  };
  const change = (line: DraftLine, changed: Partial<DraftLine>) =>
    setLines(draft.lines.map((one) => (one === line ? { ...line, ...changed } : one)));

  const lines = rows.map(([line, ingredient]) => requestLine(line, ingredient, currency));
  const check = useStockCheck(bar, draft.sent === null ? { kind: "delivery", lines } : null);
  const send = () => {
    const body: DeliveryRequest = draft.sent?.body ?? { lines, note: draft.note.trim() };
    save({ ...draft, sent: draft.sent ?? { body, atMs: now } });
    receive.mutateAsync({ body, key: draft.key }).then(
      (delivery) => {
        save(emptyDraft());
        const minor = delivery.cost_minor;
        const total = formatMoney(minor, currency);
        if (isHome) showToast(t`Purchases added.`);
        else showToast(minor > 0 ? t`Delivery received. Total: ${total}` : t`Delivery received.`);
        onDone();
      },
      (error: unknown) => isFinalRefusal(error) && save({ ...draft, key: createIdempotencyKey(), sent: null }),
    );
  };

  const isUnconfirmed = draft.sent !== null && !receive.isPending;
  const maySend = canSendAgain(draft, now);
  const discard = () => {
    receive.reset();
    save(emptyDraft());
  };
  return (
    <Form
      submit={isUnconfirmed ? t`Try again` : check.question ? t`Save anyway` : t`Add to stock`}
      status={receive}
      isDisabled={!maySend || rows.length === 0}
      actions={isUnconfirmed && <Button look="quiet" onClick={discard}>{t`Discard draft`}</Button>}
      onSubmit={() => void check.before(send)}
    >
      <fieldset className={`stack ${styles.plain}`} disabled={draft.sent !== null || check.isPending}>
        {rows.map(([line, ingredient], at) => (
          <IngredientLine
            key={line.id}
            name={ingredient.name}
            onRemove={() => setLines(draft.lines.filter((one) => one !== line))}
          >
            <AmountFields
              ingredient={ingredient}
              label={t`Quantity`}
              amount={line.amount}
              unit={unitOf(line, ingredient)}
              isRequired={ingredient.tracking === "exact"}
              pointer={`/lines/${at}`}
              error={receive.error}
              onChange={(changed) => change(line, changed)}
            >
              <Field
                label={t`Total (${currency})`}
                inputMode="decimal"
                placeholder={t`Optional`}
                maxLength={32}
                value={costOf(line, ingredient, currency)}
                autoComplete="off"
                error={fieldError(receive.error, `/lines/${at}/cost`)}
                onChange={(event) => change(line, { cost: event.currentTarget.value })}
              />
            </AmountFields>
            <IncludesOpened
              name={ingredient.name}
              ahead={ingredient.stock.received_ahead}
              isExcluded={line.excludesOpened}
              onChange={(excludesOpened) => change(line, { excludesOpened })}
            />
          </IngredientLine>
        ))}
        <AddIngredient
          choices={all.filter(({ id }) => !draft.lines.some((line) => line.id === id))}
          onAdd={({ id, pack }) => setLines([...draft.lines, { id, amount: pack ? "1" : "", unit: "", cost: null }])}
        />
        <Field
          label={t`Supplier or note`}
          maxLength={280}
          placeholder={t`Optional`}
          value={draft.note}
          onChange={(event) => save({ ...draft, note: event.currentTarget.value })}
        />
      </fieldset>
      <Hint>{t`The totals you enter update each ingredient’s cost.`}</Hint>
      {check.question}
      {isUnconfirmed && (
        <Notice tone="warn">
          {maySend
            ? t`This delivery isn’t confirmed yet. Try again: it won’t be counted twice.`
            : t`This delivery was never confirmed. Check the recent deliveries before you enter it again.`}
        </Notice>
      )}
    </Form>
  );
}
