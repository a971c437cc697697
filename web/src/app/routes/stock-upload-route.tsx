import { t } from "@lingui/core/macro";
import { StaffPage } from "~/components/staff/staff-page";
import { StockUploadView } from "~/features/menu/upload/stock-upload-view";
import { useIngredients } from "~/features/inventory/stock/api";
import { useStockLink } from "~/features/inventory/stock/stock-link";

export function StockUploadRoute({ bar, kind: named }: { bar: string; kind: string }) {
  const kind = named === "delivery" ? named : "stocktake";
  const { data: ingredients } = useIngredients(bar);
  const title = kind === "delivery" ? t`Import a delivery` : t`Import a stocktake`;
  return (
    <StaffPage width="wide" title={title} back={useStockLink(bar)}>
      <StockUploadView key={kind} bar={bar} kind={kind} ingredients={ingredients} />
    </StaffPage>
  );
}
