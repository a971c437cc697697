import { t } from "@lingui/core/macro";
import { updateProduct } from "~/client/sdk.gen";
import type { QuotedFoodAnswer, UncheckedMentionsAnswer } from "~/client/types.gen";
import { Button, ButtonLink } from "~/components/button";
import { showFailure } from "~/components/staff/failure-toast";
import { ListRow } from "~/components/staff/list";
import { Hint } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { nameAllergen } from "~/lib/allergens";
import { unwrapWrite } from "~/lib/bar-news";
import { fold } from "~/lib/fold";
import { joinNames } from "~/lib/lists";
import { useShelfMutation } from "~/lib/shelf-additions";

interface MentionProps {
  bar: string;
  question: UncheckedMentionsAnswer;
}

/**
 * Asks about a drink whose texts name alcohol or an allergen that its lines lack. Each option has a row of its own, so
 * that an answer about the drink does not cover its options.
 */
export function Mentions({ bar, question }: MentionProps) {
  const own = question.mentions.filter((one) => !one.is_option);
  const rows = own.length > 0 ? [{ ...question, mentions: own }] : [];
  for (const one of question.mentions) {
    if (one.is_option) rows.push({ ...question, name: `${question.name} + ${one.name}`, mentions: [one] });
  }
  return rows.map((row) => <MentionRow key={row.name} bar={bar} question={row} />);
}

function MentionRow({ bar, question }: MentionProps) {
  const { product_id: productId, name: drink, mentions, not_in_drink: answered } = question;
  const confirm = useUndoToast(bar);
  const save = useShelfMutation(async ({ version, foods }: { version: number; foods: QuotedFoodAnswer[] }) => {
    const call = updateProduct({
      path: { product_id: productId },
      headers: { "If-Match": `"${version}"` },
      body: { not_in_drink: foods },
    });
    return (await unwrapWrite(bar, call)).version;
  });
  const names = [...new Map(mentions.map(({ name }) => [fold(name), name])).values()];
  const option = mentions.find((one) => one.is_option);
  const foods = joinNames([
    ...(mentions.some((one) => one.has_alcohol) ? [t`alcohol`] : []),
    ...new Set(mentions.flatMap((one) => one.allergens.map(nameAllergen))),
  ]);
  const title = t`${drink}: does it contain ${foods}?`;
  // The row is gone by the time the shelf has reloaded, so the callbacks of `mutate` would not run.
  const deny = () =>
    void save
      .mutateAsync({
        version: question.version,
        foods: [...answered, ...mentions.map(({ name, quote }) => ({ name, quote }))],
      })
      .then(
        (version) => confirm(t`${question.name}: saved.`, () => save.mutateAsync({ version, foods: answered })),
        showFailure,
      );
  return (
    <ListRow title={title}>
      <div className="stack">
        {[...new Set(mentions.flatMap(({ quote }) => (option ? [] : quote)))].map((quote) => (
          <Hint key={quote}>
            <q>{quote}</q>
          </Hint>
        ))}
        <div role="group" aria-label={title} className="cluster">
          {option ? (
            <ButtonLink to="/work/$bar/drinks/$productId/choices" params={{ bar, productId }}>
              {t`Add to the option`}
            </ButtonLink>
          ) : (
            <ButtonLink to="/work/$bar/drinks/$productId" params={{ bar, productId }} search={{ add: names } as never}>
              {t`Add as a line`}
            </ButtonLink>
          )}
          <Button disabled={save.isPending} onClick={deny}>{t`Not in the drink`}</Button>
        </div>
      </div>
    </ListRow>
  );
}
