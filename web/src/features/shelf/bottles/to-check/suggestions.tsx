import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { acceptKindReview, mergeIngredient, updateIngredient, updateProduct } from "~/client/sdk.gen";
import type {
  AskedIngredientAnswer,
  DuplicateAnswer,
  KindReviewAnswer,
  SizeQuestionAnswer,
  SizesAnswer,
} from "~/client/types.gen";
import { Button, ButtonLink } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { showFailure } from "~/components/staff/failure-toast";
import { ListRow } from "~/components/staff/list";
import { Disclosure, Hint } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { showToast } from "~/components/toasts";
import { unwrapWrite } from "~/lib/bar-news";
import { useKindsChange } from "~/lib/kind-changes";
import { joinNames } from "~/lib/lists";
import { formatQuantity } from "~/lib/quantity";
import { useAddToShelf, useShelfMutation } from "~/lib/shelf-additions";

const NAMED_MAX = 6;

interface Props<Subject> {
  bar: string;
  subject: Subject;
  /** The button that leaves things as they are. */
  decline?: ReactNode;
}

const nameAll = (items: readonly AskedIngredientAnswer[]) =>
  joinNames(
    items.map(({ name }) => name),
    NAMED_MAX,
  );

function Lines({ title, lines }: { title: string; lines: readonly string[] }) {
  return (
    lines.length > 0 && (
      <Disclosure title={title}>
        <ul>
          {lines.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </Disclosure>
    )
  );
}

/** Offers an upgraded bar the finer and newly known kinds of its bottles, all at once. */
export function Review({ bar, subject: { bottles, gained, lost }, decline }: Props<KindReviewAnswer>) {
  const accept = useKindsChange(bar, (_: void, headers) => acceptKindReview({ path: { bar }, headers }));
  const confirm = useUndoToast(bar);
  const save = () => void accept.save().then((undo) => confirm(t`Bottles updated.`, undo), showFailure);
  const changes = bottles.map(({ name, before, after }) => `${name}: ${before === null ? "" : `${before} → `}${after}`);
  return (
    <ListRow
      title={t`BiteByte now knows your bottles better`}
      detail={t`Your drinks stay as they are until you accept. You can correct any bottle afterwards.`}
    >
      <div className="stack">
        <Lines title={t`Bottles that change (${changes.length})`} lines={changes} />
        <Lines title={t`Drinks you gain (${gained.length})`} lines={gained} />
        <Lines title={t`Drinks you lose (${lost.length})`} lines={lost} />
        {bottles.some(({ before }) => before === null) && (
          <Hint>{t`These bottles can then be poured for more drinks. Allergy filters hide those drinks until you have checked the bottles’ labels.`}</Hint>
        )}
        <div className="cluster">
          <Button disabled={accept.isPending} onClick={save}>{t`Update bottles`}</Button>
          {decline}
        </div>
      </div>
    </ListRow>
  );
}

/** Offers to merge a product that is on the shelf twice. */
export function Duplicate({ bar, subject: { ingredient_id, name, into }, decline }: Props<DuplicateAnswer>) {
  const other = into.name;
  const merge = useShelfMutation(async () => {
    const call = mergeIngredient({ path: { ingredient_id }, body: { into_id: into.ingredient_id } });
    const { name: kept } = await unwrapWrite(bar, call);
    showToast(t`${name} was merged into ${kept}.`);
  });
  const title = t`Is ${name} the same as ${other}?`;
  return (
    <ListRow title={title}>
      <div role="group" aria-label={title} className="cluster">
        <ConfirmButton
          label={t`Merge`}
          question={t`Keep only ${other}?`}
          answer={t`Merge`}
          disabled={merge.isPending}
          onConfirm={() => merge.mutate(undefined, { onError: showFailure })}
        >
          {t`It takes over the drinks, stock, open orders and barcodes of ${name}, and gets the stricter allergens and ABV of the two. This can’t be undone.`}
        </ConfirmButton>
        {decline}
      </div>
    </ListRow>
  );
}

function describeSizes({ suggested, measured_name: name }: SizeQuestionAnswer): string {
  if (!suggested) return t`Sizes with different prices pour the same amount.`;
  const sizes = joinNames(
    suggested.options.flatMap(({ name: size, amount, unit = "" }) =>
      amount === undefined ? [] : `${size} ${formatQuantity({ amount, unit })}`,
    ),
  );
  return name ? t`Should these amounts measure only the ${name}? ${sizes}` : t`Should it pour these amounts? ${sizes}`;
}

/** Asks about a drink whose sizes may pour the wrong amounts. */
export function Sizes({ bar, subject, decline }: Props<SizeQuestionAnswer>) {
  const { product_id: productId, version, suggested } = subject;
  const [path, headers] = [{ product_id: productId }, { "If-Match": `"${version}"` }];
  const save = useShelfMutation((sizes: SizesAnswer) =>
    unwrapWrite(bar, updateProduct({ path, headers, body: { sizes } })),
  );
  return (
    <ListRow title={subject.name} detail={describeSizes(subject)}>
      <div className="cluster">
        {suggested && (
          <Button
            disabled={save.isPending}
            onClick={() => save.mutate(suggested, { onError: showFailure })}
          >{t`Yes`}</Button>
        )}
        <ButtonLink to="/work/$bar/drinks/$productId" params={{ bar, productId }}>{t`Edit`}</ButtonLink>
        {decline}
      </div>
    </ListRow>
  );
}

/** Asks about stock that has never been counted. "Yes" makes it available until staff mark it as out. */
export function Uncounted({ bar, subject }: Props<readonly AskedIngredientAnswer[]>) {
  const haveAll = useShelfMutation(async () => {
    for (const { ingredient_id } of subject)
      await unwrapWrite(bar, updateIngredient({ path: { ingredient_id }, body: { tracking: "ample" } }));
  });
  return (
    <ListRow
      title={t`Not counted: ${{ names: nameAll(subject) }}`}
      detail={t`Drinks that use them show as sold out. Are they in stock? Until you count them, nothing is deducted.`}
    >
      <div className="cluster">
        <Button disabled={haveAll.isPending} onClick={() => haveAll.mutate(undefined, { onError: showFailure })}>
          {t`Yes, all in stock`}
        </Button>
        <ButtonLink look="quiet" to="/work/$bar/stocktake" params={{ bar }}>{t`Count stock`}</ButtonLink>
      </div>
    </ListRow>
  );
}

/** Offers to track the bottles that have a usual size. */
export function Untracked({ bar, subject, decline }: Props<readonly AskedIngredientAnswer[]>) {
  const [add, confirm] = [useAddToShelf(bar), useUndoToast(bar)];
  const items = subject.map(({ ingredient_id }) => ({ ingredient_id }));
  const track = () =>
    void add.mutateAsync({ items, mode: "counted" }).then(({ text, undo }) => confirm(text, undo), showFailure);
  return (
    <ListRow
      title={t`Not tracked: ${{ untracked: nameAll(subject) }}`}
      detail={t`Track them to get a warning before they run out. Each starts as one full bottle.`}
    >
      <div className="cluster">
        <Button disabled={add.isPending} onClick={track}>{t`Start tracking`}</Button>
        {decline}
      </div>
    </ListRow>
  );
}
