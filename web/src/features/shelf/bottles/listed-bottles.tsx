import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import type { ListedBottleAnswer } from "~/client/types.gen";
import { Chip, Chips } from "~/components/chips";
import { Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { describeAlcohol } from "~/lib/label";
import { formatQuantity } from "~/lib/quantity";
import type { Level } from "~/lib/stock-levels";
import { readAmount } from "~/features/inventory/stock/typed-amount";
import { BottleFields, LEFT_OUT, listChoices, requestOf, type NewBottle } from "./bottle-fields";
import type { Kind } from "~/features/inventory/stock/kinds/groups";
import { CountsAsSelect, LikelyChips } from "./listed-counts-as";

interface ListedBottlesProps {
  listed: readonly ListedBottleAnswer[];
  kinds: readonly Kind[];
  levels: readonly Level[];
  status: { isPending: boolean; error: unknown };
  /** Whether `listed` does not reflect the latest choices for the table. */
  isOutdated: boolean;
  errorAt(name: string, field: string): string | undefined;
  onSubmit(bottles: NewBottle[], mode: "bought" | "counted"): void;
}

const isKnown = ({ adds_to: target, produce }: ListedBottleAnswer) => target !== null || produce;

function bottleOf(listed: ListedBottleAnswer): NewBottle {
  const { name, kind, amount, size_ml: sizeMl, unit } = listed;
  const permille = listed.abv_permille ?? listed.usual_abv_permille ?? null;
  return {
    name,
    choice: kind ?? "",
    abv: permille === null ? "" : String(permille / 10),
    isAbvEstimate: listed.usual_abv_permille !== undefined || listed.abv_is_estimate,
    packs: amount ?? "",
    sizeMl,
    unit,
    isKnown: isKnown(listed),
  };
}

/** Names the ingredient that a purchase adds to. One that only a recipe has named is not on the shelf yet. */
export function describeMatch(name: string, levels: readonly Level[]): string {
  const isOnlyNamed = levels.some((level) => level.name === name && level.assumed);
  return isOnlyNamed ? t`In your recipes as ${name}` : t`Already on your shelf: ${{ names: name }}`;
}

/** The bottles that a list will add. A tap on one corrects it, and To check asks about any that stay unknown. */
export function ListedBottles({ listed, kinds, levels, status, isOutdated, errorAt, onSubmit }: ListedBottlesProps) {
  const [byName, setByName] = useState<ReadonlyMap<string, Partial<NewBottle>>>(new Map());
  const [opened, setOpened] = useState<string | null>(null);
  const [isCount, setIsCount] = useState(false);
  if (listed.length === 0) return null;
  const choices = [["", t`Decide later`] as const, [LEFT_OUT, t`Leave out`] as const, ...listChoices(kinds)];
  const nameChoice = (choice: string) => (choice ? choices.find(([id]) => id === choice)?.[1] : t`Unknown kind`);
  const bottles = listed.map((bottle) => ({
    ...bottleOf(bottle),
    ...byName.get(bottle.name),
    ...(byName.get(bottle.name)?.ingredientId && { choice: "" }),
  }));
  const wanted = bottles.filter(({ choice }) => choice !== LEFT_OUT);

  const showBottle = (bottle: NewBottle, place: number) => {
    const { name, choice, packs, sizeMl, unit, ingredientId } = bottle;
    const {
      adds_to: matchName,
      adds_to_id: matchId,
      candidates = [],
      kind,
      heading_kind: likely,
      produce,
    } = listed[place] ?? {};
    const edit = (edits: Partial<NewBottle>) => setByName(new Map(byName).set(name, { ...byName.get(name), ...edits }));
    const target = choice !== LEFT_OUT && (levels.find((own) => own.ingredient_id === ingredientId)?.name ?? matchName);
    const permille = requestOf(bottle).abv_permille ?? null;
    const isWhole = produce && choice === kind; // Lemons have the kind of their juice.
    const about = [
      bottle.countsAs || ((choice || !bottle.isKnown) && !isWhole && nameChoice(choice)),
      permille !== null && describeAlcohol(permille, false, bottle.isAbvEstimate),
    ];
    const facts = [...(target ? [describeMatch(target, levels)] : about), sizeMl && `${sizeMl} ml`];
    const amount = readAmount(packs);
    const isMeasured = unit && Number.isFinite(Number(amount)) && !["unknown", "bottle"].includes(unit);
    const count = packs && (isMeasured ? formatQuantity({ amount, unit }) : `× ${packs}`);
    return (
      <ListRow
        key={name}
        title={name}
        detail={facts.filter(Boolean).join(" · ")}
        end={choice !== LEFT_OUT && <span className="number">{count}</span>}
        target={{ onAction: () => setOpened(opened === name ? null : name) }}
      >
        {likely !== undefined && ["", likely].includes(choice) && !ingredientId && (
          <Chip
            label={t`Counts as ${{ name: nameChoice(likely) ?? likely }}`}
            checked={choice === likely}
            onChange={() => edit({ choice: choice === likely ? "" : likely })}
          />
        )}
        {choice !== LEFT_OUT && <LikelyChips {...{ bottle, candidates, levels }} onChange={edit} />}
        {opened === name && <CountsAsSelect {...{ bottle, kinds, choices, levels, matchId }} onChange={edit} />}
        {(opened === name || errorAt(name, "abv_permille") || errorAt(name, "amount")) && (
          <BottleFields {...{ bottle, kinds }} choices={[]} errorAt={(field) => errorAt(name, field)} onChange={edit} />
        )}
      </ListRow>
    );
  };
  return (
    <Form
      isPinned
      submit={isCount ? t`Update stock levels` : plural(wanted.length, { one: "Add # item", other: "Add # items" })}
      status={status}
      isDisabled={wanted.length === 0 || isOutdated}
      onSubmit={() => onSubmit(wanted, isCount ? "counted" : "bought")}
    >
      {(isCount || listed.some((row) => row.adds_to !== null) || bottles.some((bottle) => bottle.ingredientId)) && (
        <Chips legend={t`What is this list?`}>
          <Chip
            type="radio"
            name="mode"
            label={t`What I bought`}
            hint={t`Adds to your stock`}
            checked={!isCount}
            onChange={() => setIsCount(false)}
          />
          <Chip
            type="radio"
            name="mode"
            label={t`Everything I have`}
            hint={t`Replaces the amounts of these items`}
            checked={isCount}
            onChange={() => setIsCount(true)}
          />
        </Chips>
      )}
      <List data-testid="listed-bottles">{bottles.map(showBottle)}</List>
    </Form>
  );
}
