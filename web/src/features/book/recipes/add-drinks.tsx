import { plural, t } from "@lingui/core/macro";
import { use, useState } from "react";
import type { ClassicAnswer, ShelfAnswer } from "~/client/types.gen";
import { AmountCheck } from "~/components/amount-check";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Field } from "~/components/field";
import { Check, Form } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { useBar } from "~/lib/bar";
import { CheckLabels } from "~/features/shelf/bottles/to-check/to-check";
import { describeFailure, useAddClassics, useIsMenuEmpty } from "~/features/shelf/bottles/api";

/** The classics that the shelf can make and the menu lacks. */
export function unlistedOf({ classics }: ShelfAnswer): ClassicAnswer[] {
  return classics.filter(({ missing, listed }) => missing.length === 0 && !listed);
}

interface AddDrinksProps {
  bar: string;
  classics: readonly { id: string }[];
  isDisabled?: boolean;
  onDone?(): void;
}

/** Puts classics on the menu. It first asks a bar that charges for a price, and afterwards a host about allergens. */
export function AddDrinks({ bar, classics, isDisabled, onDone }: AddDrinksProps) {
  const [asksPrice, setAsksPrice] = useState(false);
  const [price, setPrice] = useState("");
  const [startsParty, setStartsParty] = useState(false);
  const offersParty = useIsMenuEmpty(bar); // Party mode would make existing drinks free.
  const add = useAddClassics(bar);
  const checkLabels = use(CheckLabels);
  const own = useBar(bar).data;
  if (own === undefined || classics.length === 0) return null;
  const { currency, party_mode: isParty } = own;
  const close = () => setAsksPrice(false);
  const save = () => {
    const drinks = classics.map(({ id }) => ({ id, ...(!isParty && !startsParty && { price: price.trim() }) }));
    // This component may be gone once the shelf has reloaded, so `onSuccess` would not be called.
    add
      .mutateAsync({ drinks, startsParty })
      .then(close)
      .then(checkLabels)
      .then(onDone, () => {}); // The error is shown below.
  };
  const label = plural(classics.length, { one: "Add # drink to menu", other: "Add # drinks to menu" });
  const failure = add.isError && describeFailure(add.error, add.variables.drinks);
  return (
    <>
      {failure && !asksPrice && <Notice tone="bad">{failure}</Notice>}
      <Button look="primary" disabled={isDisabled || add.isPending} onClick={isParty ? save : () => setAsksPrice(true)}>
        {add.isPending ? t`Adding…` : label}
      </Button>
      {asksPrice && (
        <Dialog title={t`Price`} onClose={close}>
          <Form submit={label} status={add} failure={failure} onSubmit={save}>
            {!startsParty && (
              <>
                <Field
                  label={t`Price per drink (${currency})`}
                  inputMode="decimal"
                  maxLength={32}
                  autoComplete="off"
                  required
                  value={price}
                  onChange={(event) => setPrice(event.currentTarget.value)}
                />
                <AmountCheck typed={price} />
              </>
            )}
            {(offersParty || startsParty) && (
              <Check checked={startsParty} onChange={() => setStartsParty(!startsParty)}>
                {t`Party mode`}
                <Hint>{t`Drinks are free, and no prices are shown.`}</Hint>
              </Check>
            )}
          </Form>
        </Dialog>
      )}
    </>
  );
}
