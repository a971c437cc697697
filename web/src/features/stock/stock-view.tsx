import { t } from "@lingui/core/macro";
import { useMemo, useState } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Choice, Field } from "~/components/field";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { fold } from "~/lib/fold";
import { AboutForm } from "./about-form";
import { useIngredients } from "./api";
import { DeliveryButton } from "./delivery-dialog";
import { IngredientDialog } from "./ingredient-dialog";
import { IngredientRow } from "./ingredient-row";
import { levelOf } from "./level";
import styles from "./stock.module.css";

type Filter = "all" | "short" | "undeclared";

/** What there is of everything, and the ways to change it. */
export function StockView({ bar }: { bar: string }) {
  const ingredients = useIngredients(bar);
  const [query, setQuery] = useState("");
  const [filter, setFilter] = useState<Filter>("all");
  const [openId, setOpenId] = useState<string | null>(null);
  const all = ingredients.data;
  const short = useMemo(() => all?.filter((item) => ["out", "low"].includes(levelOf(item))) ?? [], [all]);
  const undeclared = useMemo(() => all?.filter(({ allergens }) => !allergens) ?? [], [all]);
  const shown = useMemo(() => {
    const words = fold(query);
    return { all: all ?? [], short, undeclared }[filter].filter(({ name }) => fold(name).includes(words));
  }, [all, short, undeclared, filter, query]);
  const [isAdding, setIsAdding] = useState(false);
  const open = all?.find(({ id }) => id === openId);

  if (ingredients.isPending) return <Skeleton rows={6} label={t`Loading stock`} />;
  if (all === undefined) return <ErrorState error={ingredients.error} onRetry={() => void ingredients.refetch()} />;
  const nothing = filter === "short" ? t`Nothing is running low.` : t`All allergens are declared.`;
  const adding = isAdding && (
    <Dialog title={t`New ingredient`} onClose={() => setIsAdding(false)}>
      <AboutForm
        bar={bar}
        onDone={({ id }) => {
          setIsAdding(false);
          setOpenId(id); // How much there is of it, and what it costs, is said next.
        }}
      />
    </Dialog>
  );
  const add = (look: "primary" | "secondary") => (
    <Button look={look} aria-haspopup="dialog" onClick={() => setIsAdding(true)}>
      {t`New ingredient`}
    </Button>
  );
  if (all.length === 0) {
    return (
      <>
        <EmptyState title={t`No ingredients yet`} action={add("primary")}>
          <p>{t`Ingredients are added automatically when you create drinks. You can also add them here.`}</p>
        </EmptyState>
        {adding}
      </>
    );
  }
  return (
    <>
      <div className={styles.tools}>
        <Field
          label={t`Find an ingredient`}
          type="search"
          value={query}
          onChange={(event) => setQuery(event.currentTarget.value)}
        />
        <Choice
          legend={t`Show`}
          name="filter"
          value={filter}
          onChange={setFilter}
          options={[
            ["all", t`All ${all.length}`],
            ["short", t`Low or out: ${short.length}`],
            ["undeclared", t`Allergens missing: ${undeclared.length}`],
          ]}
        />
      </div>
      <div className={`cluster ${styles.add}`}>
        {add("secondary")}
        <DeliveryButton bar={bar} />
      </div>
      {shown.length === 0 && (
        <p className={styles.none}>{query === "" ? nothing : t`No ingredients match “${query}”.`}</p>
      )}
      <ul className={styles.rows}>
        {shown.map((ingredient) => (
          <IngredientRow key={ingredient.id} ingredient={ingredient} onOpen={({ id }) => setOpenId(id)} />
        ))}
      </ul>
      {adding}
      {open !== undefined && (
        <IngredientDialog key={open.id} bar={bar} ingredient={open} onClose={() => setOpenId(null)} />
      )}
    </>
  );
}
