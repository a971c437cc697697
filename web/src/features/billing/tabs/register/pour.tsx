import { t } from "@lingui/core/macro";
import { lazy, Suspense, useState } from "react";
import type { MenuAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Glass } from "~/components/glass";
import { Search } from "~/components/staff/filter-bar";
import { List, ListRow } from "~/components/staff/list";
import { Loaded } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { isOffered } from "~/lib/choices";
import { matchesSearch } from "~/lib/fold";
import { describeOffHours } from "~/lib/serving-hours";
import { menuTranslator } from "~/lib/translations";
import { useCounterMenu } from "./api";
import type { PourRecipeProps } from "./pour-recipe";
import { usePour, type AddUndoStep, type Pouring } from "./use-pour";

const PICTURE_PX = 36;
const UNSEARCHED_DRINKS_MAX = 12;

const PourRecipe = lazy(() => import("./pour-recipe"));

/** One drink's recipe with its Pour button, for pages that list the drinks themselves. */
export function PourDialog(props: Omit<PourRecipeProps, "pouring">) {
  const pouring = usePour(props.bar, props.onClose);
  return (
    <Suspense>
      <PourRecipe {...props} pouring={pouring} />
    </Suspense>
  );
}

/** Opens the list of drinks. A drink's row leads to its recipe, and its button pours one glass at once. */
export function PourButton({
  bar,
  Choices,
  addUndoStep,
}: Pick<PourRecipeProps, "bar" | "Choices"> & { addUndoStep: AddUndoStep }) {
  const [open, setOpen] = useState<{ productId?: string } | null>(null);
  const pouring = usePour(bar, () => setOpen(null), addUndoStep);
  const { last, undo, failure } = pouring;
  if (!pouring.isAllowed) return null;
  const name = last?.name ?? "";
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setOpen({})}>{t`Pour a drink`}</Button>
      {open !== null && (
        <Dialog title={t`Pour a drink`} onClose={() => setOpen(null)}>
          <div className="stack">
            {failure !== "" && <Notice tone="bad">{failure}</Notice>}
            {last && <Button onClick={() => void undo(last)}>{t`Undo last pour: ${name}`}</Button>}
            <Drinks bar={bar} pouring={pouring} onOpen={(productId) => setOpen({ productId })} />
          </div>
          <Suspense>
            {open.productId !== undefined && (
              <PourRecipe {...{ bar, pouring, Choices }} productId={open.productId} onClose={() => setOpen({})} />
            )}
          </Suspense>
        </Dialog>
      )}
    </>
  );
}

function Drinks({ bar, pouring, onOpen }: { bar: string; pouring: Pouring; onOpen(productId: string): void }) {
  const [search, setSearch] = useState("");
  const pourButton = (product_id: string, name: string) => (
    <Button
      aria-label={t`Pour ${name}`}
      disabled={pouring.isPending}
      onClick={() => pouring.send({ name, line: { product_id, quantity: 1, choices: [], note: "" } })}
    >{t`Pour`}</Button>
  );
  const show = (menu: MenuAnswer) => {
    const words = menuTranslator(menu);
    const all = menu.sections.flatMap(({ products }) => products);
    const found = all.filter((drink) => matchesSearch(words.nameOf(drink).text, search));
    return (
      <>
        {all.length > UNSEARCHED_DRINKS_MAX && <Search label={t`Search drinks`} value={search} onChange={setSearch} />}
        {found.length === 0 && <p className="aside">{t`No drinks found`}</p>}
        <List>
          {found.map((drink) => (
            <ListRow
              key={drink.id}
              title={words.nameOf(drink).text}
              detail={!drink.available && (describeOffHours(drink) ?? t`Unavailable`)}
              start={
                <Glass
                  name={drink.name}
                  ingredients={drink.kinds ?? drink.ingredients}
                  sizePx={PICTURE_PX}
                  isEmpty={!drink.available}
                />
              }
              end={drink.available && isOffered(drink) && pourButton(drink.id, words.nameOf(drink).text)}
              target={{ onAction: () => onOpen(drink.id) }}
            />
          ))}
        </List>
      </>
    );
  };
  return (
    <Loaded query={useCounterMenu(bar)} label={t`Loading menu`}>
      {show}
    </Loaded>
  );
}
