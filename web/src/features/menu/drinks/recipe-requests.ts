/** The requests that carry recipe lines. A member of release 8 knows a typed name only as `ingredient`. */
import { createProduct, readRecipe, updateProduct } from "~/client/sdk.gen";
import type { ProductPatch, ProductRequest, ReadingRequest, RecipeLineRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { sendWithNewerField } from "~/lib/newer-field";

type KeyHeader = { "Idempotency-Key": string };

function olderLine({ written, ...line }: RecipeLineRequest): RecipeLineRequest {
  return written && line.ingredient_id === undefined ? { ...line, ingredient: written } : line;
}

function sendRecipe<Body extends { recipe?: RecipeLineRequest[] | null }, Result>(
  body: Body,
  send: (body: Body) => Promise<Result>,
): Promise<Result> {
  return sendWithNewerField(body, "written", send, () => ({ ...body, recipe: body.recipe?.map(olderLine) }));
}

export function readDrink(bar: string, request: ReadingRequest) {
  return sendRecipe(request, (body) => unwrap(readRecipe({ path: { bar }, body })));
}

export function createDrink(bar: string, headers: KeyHeader, request: ProductRequest) {
  return sendRecipe(request, (body) => unwrap(createProduct({ path: { bar }, headers, body })));
}

export function updateDrink(productId: string, headers: KeyHeader & { "If-Match": string }, patch: ProductPatch) {
  return sendRecipe(patch, (body) => unwrap(updateProduct({ path: { product_id: productId }, headers, body })));
}
