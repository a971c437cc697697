import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { KindLinkAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { List, ListRow } from "~/components/staff/list";
import { Hint } from "~/components/staff/section";
import { useKinds } from "~/lib/kinds";
import { useIsOwner } from "~/lib/session";
import { useStockLevels } from "~/lib/stock-levels";
import type { Ingredient } from "../api";
import { useCountsAs, type Named } from "./counts-as-api";
import { CountsAsDialog, NamePicker } from "./counts-as-picker";
import { MissingCountsAs } from "./missing-counts-as";

function describeLink({ type, is_poured: isPoured }: KindLinkAnswer, kind: string): string {
  if (type === "stand_in")
    return isPoured ? t`Makes do until you have the real thing` : t`Not needed: you have the real thing`;
  return type === "usual" ? t`Like all your ${kind}` : "";
}

/** Lists everything that a bottle is poured for. An owner can remove each entry, and add another. */
export function BottleCountsAs({ bar, ingredient }: { bar: string; ingredient: Ingredient }) {
  const { id, name, kind, assumed, also_counts_as: links } = ingredient;
  const [isAdding, setIsAdding] = useState(false);
  const isOwner = useIsOwner(bar);
  const kinds = useKinds(bar).data?.kinds;
  const recognised = useStockLevels(bar).data?.find((level) => level.ingredient_id === id)?.library_kind;
  const { save, isPending } = useCountsAs(bar);
  const bottle = { id, name };
  const named = (kindId: string) => ({ id: kindId, name: kinds?.find((known) => known.id === kindId)?.name ?? kindId });
  const remove = (asked: Named) => {
    // The host has corrected a wrong kind, so the name that they chose takes its place.
    const heir = asked.id === kind && links.find(({ type }) => type === "chosen");
    return save(heir ? { bottle, asked: named(heir.name), mode: "instead" } : { bottle, asked, mode: "never" });
  };
  const row = (kindId: string, detail = "") => {
    const asked = named(kindId);
    return (
      <ListRow
        key={`${kindId} ${detail}`}
        title={asked.name}
        detail={detail}
        end={
          isOwner && (
            <Button
              look="quiet"
              disabled={isPending}
              aria-label={t`Remove ${{ name: asked.name }}`}
              onClick={() => void remove(asked)}
            >{t`Remove`}</Button>
          )
        }
      />
    );
  };
  // A linked bottle without a kind is stored as a kind of its own, which says nothing.
  const isOwnName = kind === name && links.length > 0 && !kinds?.some((known) => known.id === kind && known.group);
  const shownLinks = links.filter((link) => link.is_poured || link.type !== "usual");
  return (
    <div className="stack">
      <List aria-label={t`Counts as`}>
        {kind !== null && !isOwnName && row(kind)}
        {shownLinks.map((link) => row(link.name, describeLink(link, named(kind ?? "").name)))}
      </List>
      {kind === null && <Hint>{t`It is poured only in drinks that name it.`}</Hint>}
      {isOwner && (
        <div>
          {assumed ? (
            <MissingCountsAs bar={bar} asked={{ id: name, name, ingredientId: id }} />
          ) : (
            <Button aria-haspopup="dialog" onClick={() => setIsAdding(true)}>{t`Counts as…`}</Button>
          )}
        </div>
      )}
      {isAdding && (
        <CountsAsDialog
          bar={bar}
          title={t`${{ bottle: name }} counts as…`}
          // A bottle that has a kind already is seldom the real thing for another name.
          usual={(kind ?? recognised) ? "stand_in" : "always"}
          onClose={() => setIsAdding(false)}
        >
          {(pick) => (
            <NamePicker
              bar={bar}
              baseUnit={ingredient.stock.on_hand.base_unit}
              except={[kind ?? "", name]}
              onPick={(asked) => pick(bottle, asked)}
            />
          )}
        </CountsAsDialog>
      )}
    </div>
  );
}
