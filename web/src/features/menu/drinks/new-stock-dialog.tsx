import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { correctStockLevel, updateIngredient } from "~/client/sdk.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Select } from "~/components/field";
import { Form } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { ErrorState, Skeleton } from "~/components/states";
import { unwrap } from "~/lib/api";
import { describePacks, useStockLevels, type Level, type Pack } from "~/lib/stock-levels";

const UNTRACKED = "untracked";

/** The default packs for unknown ingredients, by base unit. They can be changed on the ingredient's page. */
const PLAIN_PACKS: Readonly<Record<string, Pack>> = {
  ul: { unit: "bottle", size_base: 700_000, count: 1 },
  mg: { unit: "kg", size_base: 1_000_000, count: 1 },
  mpc: { unit: "piece", size_base: 1_000, count: 6 },
};
const BOTTLE = { amount: "1", unit: "bottle", equals: { amount: "700", unit: "ml" } };

function packOf({ pack, available }: Level): Pack {
  return pack ?? PLAIN_PACKS[available.base_unit]!;
}

function optionsOf(pack: Pack): (readonly [string, string])[] {
  const amounts = pack.count > 1 ? [1, 2, 3, 4, 6, 8, 12, 24, 50, 100] : [0.25, 0.5, 0.75, 1, 2, 3, 4, 6, 12];
  return [
    ["", t`Choose…`],
    ...amounts.map((packs) => [String(packs), describePacks(packs, pack)] as const),
    ["0", t`None yet: the drink is sold out`],
    [UNTRACKED, t`Not tracked`],
  ];
}

/** Setting a level starts tracking, with the usual alert level. Safe to repeat. */
async function startTracking(level: Level, packs: string): Promise<void> {
  const path = { ingredient_id: level.ingredient_id };
  if (level.pack === null) {
    const { unit } = packOf(level);
    await unwrap(
      updateIngredient({ path, body: { pack: { unit }, ...(unit === "bottle" && { conversions: [BOTTLE] }) } }),
    );
  }
  await unwrap(correctStockLevel({ path, body: { packs } }));
}

interface NewStockDialogProps {
  bar: string;
  ingredientIds: readonly string[];
  onClose(): void;
}

/** Asks how much there is of a drink's new ingredients. A guess would invent a bottle, or sell the drink out. */
export function NewStockDialog({ bar, ingredientIds, onClose }: NewStockDialogProps) {
  const queryClient = useQueryClient();
  const [amounts, setAmounts] = useState<Readonly<Record<string, string>>>({});
  const { data, error, refetch } = useStockLevels(bar);
  const levels = data?.filter(({ ingredient_id: id }) => ingredientIds.includes(id)) ?? [];
  const amountOf = ({ ingredient_id: id }: Level) => amounts[id] ?? "";
  const save = useMutation({
    mutationFn: async () => {
      for (const level of levels) if (amountOf(level) !== UNTRACKED) await startTracking(level, amountOf(level));
    },
    onSuccess: onClose,
    onSettled: () => queryClient.invalidateQueries({ queryKey: ["stock", bar] }),
  });
  return (
    <Dialog title={t`How much do you have?`} onClose={onClose}>
      {levels.length > 0 ? (
        <Form
          submit={t`Start tracking`}
          status={save}
          isDisabled={levels.some((level) => amountOf(level) === "")}
          actions={<Button look="quiet" onClick={onClose}>{t`Not now`}</Button>}
          onSubmit={() => save.mutate()}
        >
          <Hint>{t`These ingredients are new. Track them to get a warning before they run out.`}</Hint>
          {levels.map((level) => (
            <Select
              key={level.ingredient_id}
              label={level.name}
              value={amountOf(level)}
              options={optionsOf(packOf(level))}
              onChange={(packs) => setAmounts({ ...amounts, [level.ingredient_id]: packs })}
            />
          ))}
        </Form>
      ) : error === null ? (
        <Skeleton rows={2} label={t`Loading menu and stock`} />
      ) : (
        <ErrorState error={error} onRetry={() => void refetch()} />
      )}
    </Dialog>
  );
}
