import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import type { BottleOfferAnswer, BottleQuestionAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { showFailure } from "~/components/staff/failure-toast";
import { ListRow } from "~/components/staff/list";
import { Hint } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { ALLERGENS, describeAllergens } from "~/lib/allergens";
import { formatAbv } from "~/lib/label";
import { useAddToShelf } from "~/lib/shelf-additions";
import { useCountsAs } from "~/features/inventory/stock/links/counts-as-api";
import { BottleAnswerForm } from "./bottle-answer-form";
import { keyOfOffer, useAnswers, usualAnswer, type Answer } from "./ranked-api";

interface BottleQuestionProps {
  bar: string;
  bottle: BottleQuestionAnswer;
  hiddenCount: number;
  dismiss(keys: readonly string[]): void;
}

export function describeAllergenSource(): string {
  return t`Allergens are model-labelled: an AI suggested them, and nobody has checked. Read your labels.`;
}

function describeBottle(bottle: BottleQuestionAnswer): string {
  const { typical_allergens: usual, kind_name: kind } = bottle;
  return [
    bottle.asks_kind && (kind === null ? t`Unknown kind` : `${kind}?`),
    usual !== null && (describeAllergens(usual, ALLERGENS) || t`No allergens`),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** Returns the button's label if there is no suggestion to confirm. */
function nameLacking(bottle: BottleQuestionAnswer): string | null {
  if (bottle.asks_kind && bottle.kind === null) return t`Counts as…`;
  if (bottle.asks_kind || bottle.is_declared) return bottle.abv_permille === null ? t`Enter ABV` : null;
  return bottle.typical_allergens === null ? t`Enter allergens` : null;
}

/** The one question about a bottle or garnish: what it counts as, how strong it is, and what its label lists. */
export function BottleQuestion({ bar, bottle, hiddenCount, dismiss }: BottleQuestionProps) {
  const [isOpen, setIsOpen] = useState(false);
  const [answers, confirm] = [useAnswers(bar), useUndoToast(bar)];
  const { name, kind, abv_permille: abv, asks_kind: asksKind, asks_label: asksLabel } = bottle;
  // The row is gone by the time the list has reloaded, so the callbacks of `mutate` would not run.
  const save = (answer: Answer) =>
    void answers.save([answer]).then((undo) => {
      setIsOpen(false);
      return confirm(t`${bottle.name}: saved.`, undo);
    }, showFailure);
  const toggle = () => setIsOpen(!isOpen);
  const lacking = nameLacking(bottle);
  const button =
    lacking === null ? (
      <Button disabled={answers.isPending} onClick={() => save({ ...usualAnswer(bottle), ...(asksKind && { kind }) })}>
        {t({ message: "Matches", context: "the label on a bottle" })}
      </Button>
    ) : (
      <Button onClick={toggle}>{lacking}</Button>
    );
  const effect = hiddenCount > 0 && plural(hiddenCount, { one: "in # drink", other: "in # drinks" });
  return (
    <ListRow
      // The host also checks the ABV, which may be the kind's usual one and not the brand's.
      title={
        asksLabel && abv !== null && (abv > 0 || asksKind) ? `${name} ${formatAbv(abv, bottle.abv_is_estimate)}` : name
      }
      detail={asksLabel && [describeBottle(bottle), effect].filter(Boolean).join(" · ")}
      target={asksLabel && { onAction: toggle }}
      end={asksLabel && !isOpen && button}
    >
      {isOpen ? (
        <BottleAnswerForm bar={bar} bottle={bottle} isPending={answers.isPending} onSubmit={save} />
      ) : (
        bottle.offers.map((offer) => <Offer key={offer.ingredient_id} {...{ bar, bottle, offer, dismiss }} />)
      )}
    </ListRow>
  );
}

type OfferProps = Omit<BottleQuestionProps, "hiddenCount"> & { offer: BottleOfferAnswer };

function Offer({ bar, bottle, offer, dismiss }: OfferProps) {
  const [countsAs, add, confirm] = [useCountsAs(bar), useAddToShelf(bar), useUndoToast(bar)];
  const { name, on_sale_count: count } = offer;
  const isMade = offer.type === "made_from";
  const label = isMade ? t`Use it for ${name}` : t`Counts as ${name}`;
  const accept = () =>
    isMade
      ? add
          .mutateAsync({ items: [{ ingredient_id: offer.ingredient_id }], mode: "counted" })
          .then(({ text, undo }) => confirm(text, undo), showFailure)
      : countsAs.save({
          bottle: { id: bottle.ingredient_id ?? "", name: bottle.name },
          asked: { id: name, name },
          mode: "always",
        });
  return (
    <div role="group" aria-label={`${bottle.name}: ${label}`} className="cluster">
      <Button disabled={countsAs.isPending || add.isPending} onClick={() => void accept()}>
        {label}
      </Button>
      <Button look="quiet" onClick={() => dismiss([keyOfOffer(bottle, offer)])}>{t`No`}</Button>
      {count > 0 && <Hint>{plural(count, { one: "Puts # drink on sale", other: "Puts # drinks on sale" })}</Hint>}
    </div>
  );
}
