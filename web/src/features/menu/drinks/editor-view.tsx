import { t } from "@lingui/core/macro";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { useBar } from "~/lib/bar";
import { useHasOpened } from "~/lib/form-state";
import { useKinds } from "~/lib/kinds";
import type { Product } from "./api";
import { DrinkForm } from "./drink-form";
import { labelKinds, useKept } from "./editor-api";
import { KIND_PREFIX, nameAny } from "./typed";

interface EditorProps {
  bar: string;
  /** The drink to edit. Omit it to create a new drink. */
  productId?: string | undefined;
  /** Ingredients to start new lines with. */
  adding?: readonly string[] | undefined;
  onSaved(product: Product): void;
}

/** The editor for a drink's name, price and recipe. */
export function DrinkEditor({ bar, productId, adding, onSaved }: EditorProps) {
  const kept = useKept(bar);
  const kinds = useKinds(bar);
  const isBarLoading = useBar(bar).isLoading; // The bar's kind decides a new drink's section.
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
  // A recipe can also ask for a family such as Whiskey, which the list of kinds lacks.
  const asked = (product?.recipe ?? []).flatMap(({ kind }) =>
    kind ? [[KIND_PREFIX + kind, nameAny(kind)] as const] : [],
  );
  const names = new Map([...kept.data.names, ...asked, ...labelKinds(kinds.data?.kinds ?? [])]);
  return (
    <DrinkForm
      key={productId}
      bar={bar}
      kept={{ ...kept.data, names }}
      product={product}
      adding={adding}
      onSaved={onSaved}
    />
  );
}
