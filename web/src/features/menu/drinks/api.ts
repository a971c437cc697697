import { useQuery } from "@tanstack/react-query";
import {
  arrangeMenu,
  getMenuReport,
  listProducts,
  putProductImage,
  removeProductImage,
  updateProducts,
} from "~/client/sdk.gen";
import type {
  MovedDrinkAnswer,
  ProductAnswer,
  ProductPatch,
  ProductReportAnswer,
  ProductsPatch,
} from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { saveProduct } from "~/lib/recipes";
import { useRefreshOn } from "~/lib/refresh-on";
import { photoUpload } from "~/lib/photo";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";

export type Product = ProductAnswer;
export type Moved = MovedDrinkAnswer;

/** A drink in the staff's list. `moved` is set if guests do not see it in its alcohol-free section. */
export type ListedDrink = Product & { report: ProductReportAnswer | undefined; moved: Moved | undefined };

const queryKeyOf = (bar: string) => ["drinks", bar];

async function readDrinks(bar: string) {
  const [products, report] = await Promise.all([
    unwrap(listProducts({ path: { bar } })),
    unwrap(getMenuReport({ path: { bar } })),
  ]);
  const moved = new Map(products.moved?.map((move) => [move.product_id, move]));
  const reports = new Map(report.products.map((row) => [row.product_id, row]));
  const listed = (product: Product): ListedDrink => ({
    ...product,
    report: reports.get(product.id),
    moved: moved.get(product.id),
  });
  return { products: products.items.map(listed), unlocks: report.unlocks };
}

/** Whether the bar has any drinks, including archived ones. Undefined while loading. */
export function useHasDrinks(bar: string): boolean | undefined {
  return useQuery({
    queryKey: queryKeyOf(bar),
    queryFn: () => readDrinks(bar),
    select: ({ products }) => products.length > 0,
  }).data;
}

/** Loads all products, including hidden ones, with their availability. Menu and stock events trigger a reload. */
export function useDrinks(bar: string) {
  const queryKey = queryKeyOf(bar);
  useRefreshOn(bar, /^(menu|stock)\./, queryKey);
  return useQuery({ queryKey, queryFn: () => readDrinks(bar) });
}

export function useChangeDrink(bar: string) {
  return useRefreshingMutation(["drinks", bar], ({ product, change }: { product: Product; change: ProductPatch }) =>
    saveProduct(product, change),
  );
}

/** Shows, hides or moves many drinks with one command. */
export function useChangeDrinks(bar: string) {
  return useRefreshingMutation(["drinks", bar], (body: ProductsPatch) =>
    unwrap(updateProducts({ path: { bar }, body })),
  );
}

/** Sets a drink's picture from a file, or removes it if `file` is null. */
export function useChangePicture(bar: string) {
  return useRefreshingMutation(["drinks", bar], async ({ product, file }: { product: Product; file: File | null }) => {
    const path = { product_id: product.id };
    return unwrap(
      file === null ? removeProductImage({ path }) : putProductImage({ path, ...(await photoUpload(file)) }),
    );
  });
}

export function useArrange(bar: string) {
  return useRefreshingMutation(["drinks", bar], (sections: { name: string; product_ids: string[] }[]) =>
    unwrap(arrangeMenu({ path: { bar }, body: { sections } })),
  );
}
