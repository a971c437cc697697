import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { useBar } from "~/lib/bar";
import { useHasOpened } from "~/lib/form-state";
import type { Product } from "./api";
import { DetailsDialog } from "./details-dialog";
import { DrinkForm } from "./drink-form";
import { useKept, useKindNames } from "./editor-api";
import { NewStockDialog } from "./new-stock-dialog";

interface EditorProps {
  bar: string;
  /** The drink to edit. Omit it to create a new drink. */
  productId?: string | undefined;
  onSaved(product: Product): void;
}

/** The editor for a drink's name, price and recipe. */
export function DrinkEditor({ bar, productId, onSaved }: EditorProps) {
  const kept = useKept(bar);
  const kinds = useKindNames(bar);
  const isBarLoading = useBar(bar).isLoading; // The bar's kind decides a new drink's section.
  const [added, setAdded] = useState<{ saved: Product; ids: string[] } | null>(null);
  // The form copies the drink once, so it must not start from the cache.
  const hasOpened = useHasOpened(!kept.isFetching && !kinds.isPending && !isBarLoading);
  if (kept.isPending || !hasOpened) return <Skeleton rows={5} label={t`Loading menu and stock`} />;
  if (kept.data === undefined) return <ErrorState error={kept.error} onRetry={() => void kept.refetch()} />;
  const product = kept.data.products.find(({ id }) => id === productId);
  if (productId !== undefined && product === undefined)
    return (
      <EmptyState title={t`Drink not found`}>
        <p>{t`This drink isn’t on this bar’s menu.`}</p>
      </EmptyState>
    );
  const names = new Map([...kept.data.names, ...(kinds.data ?? [])]);
  const askAboutNew = (saved: Product) => {
    const ids = saved.recipe
      .flatMap((line) => [line.ingredient_id].concat(line.substitutes))
      .filter((id) => !names.has(id));
    if (ids.length === 0) onSaved(saved);
    else setAdded({ saved, ids });
  };
  return (
    <>
      <DrinkForm key={productId} bar={bar} kept={{ ...kept.data, names }} product={product} onSaved={askAboutNew}>
        {product !== undefined && <More bar={bar} product={product} />}
      </DrinkForm>
      {added !== null && <NewStockDialog bar={bar} ingredientIds={added.ids} onClose={() => onSaved(added.saved)} />}
    </>
  );
}

/** A collapsed section with the settings that few drinks need. */
function More({ bar, product }: { bar: string; product: Product }) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <div>
      <Button aria-haspopup="dialog" onClick={() => setIsOpen(true)}>
        {t`Photo, ABV and allergens`}
      </Button>
      {isOpen && <DetailsDialog bar={bar} product={product} onClose={() => setIsOpen(false)} />}
    </div>
  );
}
