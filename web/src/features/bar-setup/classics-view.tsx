import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { ErrorState, Notice, Skeleton } from "~/components/states";
import { matchLanguage, useLanguage } from "~/lib/language";
import { describeError } from "~/lib/problem";
import { useProfile } from "~/lib/session";
import { CLASSICS, type Classic } from "./classics";
import { UnreadablePrice, useAddClassics, useKept } from "./classics-api";
import { findName, nameIn } from "./classics-words";
import styles from "./classics.module.css";
import { deviceTimezone, guessRegion } from "./currencies";

const SECTIONS = [...new Set(CLASSICS.map(({ section }) => section))];

interface ClassicsViewProps {
  bar: string;
  /** The drinks are on the menu. */
  onDone(): void;
}

/** Twenty drinks that everybody knows, in the language of the menu: tick, name a price, done. */
export function ClassicsView({ bar, onDone }: ClassicsViewProps) {
  const kept = useKept(bar);
  if (kept.isPending) return <Skeleton rows={6} label={t`Loading menu and stock`} />;
  if (kept.data === undefined) return <ErrorState error={kept.error} onRetry={() => void kept.refetch()} />;
  return <ClassicsForm bar={bar} kept={kept.data} onDone={onDone} />;
}

function ClassicsForm({
  bar,
  kept,
  onDone,
}: ClassicsViewProps & { kept: NonNullable<ReturnType<typeof useKept>["data"]> }) {
  const { data: owner } = useProfile();
  const [ticked, setTicked] = useState<ReadonlySet<Classic>>(new Set());
  const [price, setPrice] = useState("");
  const [ownPrices, setOwnPrices] = useState<Readonly<Record<string, string>>>({});
  const [isInAmerica] = useState(() => guessRegion(deviceTimezone()) === "US");
  const page = useLanguage();
  const language = matchLanguage([kept.language ?? page]);
  const volumeUnit = owner?.units === "oz" || isInAmerica ? "oz" : "ml";
  const add = useAddClassics(bar, kept, { language, volumeUnit });
  const free = CLASSICS.filter(({ name }) => findName(kept.products, name) === undefined);
  const priceOf = ({ name }: Classic) => (ownPrices[name]?.trim() || price).trim();
  const refused = add.error instanceof UnreadablePrice ? add.error : undefined;

  const toggle = (classic: Classic) =>
    setTicked(
      ticked.has(classic) ? new Set([...ticked].filter((one) => one !== classic)) : new Set([...ticked, classic]),
    );
  const submit = (event: FormEvent) => {
    event.preventDefault();
    add.mutate(
      CLASSICS.filter((one) => ticked.has(one)).map((classic) => ({ classic, price: priceOf(classic) })),
      { onSuccess: onDone },
    );
  };

  return (
    <form className={styles.form} onSubmit={submit}>
      <p className={styles.lead}>
        {t`Select the drinks you serve. Recipes and ingredients are included, and you can edit them later.`}
      </p>
      <Button onClick={() => setTicked(ticked.size === free.length ? new Set() : new Set(free))}>
        {ticked.size === free.length ? t`Deselect all` : t`Select all ${free.length}`}
      </Button>
      {SECTIONS.map((section) => (
        <fieldset key={section} className={styles.section}>
          <legend>{nameIn(language, section)}</legend>
          {CLASSICS.filter((one) => one.section === section).map((classic) => {
            const { name: id, recipe } = classic;
            const name = nameIn(language, id);
            const isThere = !free.includes(classic);
            return (
              <div key={id} className={styles.drink}>
                <label htmlFor={`classic-${id}`}>
                  <input
                    id={`classic-${id}`}
                    type="checkbox"
                    checked={isThere || ticked.has(classic)}
                    disabled={isThere}
                    onChange={() => toggle(classic)}
                  />
                  <span className={styles.words}>
                    {name}
                    <span className={styles.ingredients}>
                      {isThere
                        ? t`Already on your menu`
                        : joinNames(Object.keys(recipe).map((one) => nameIn(language, one)))}
                    </span>
                  </span>
                </label>
                {ticked.has(classic) && (
                  <input
                    className={styles.price}
                    aria-label={t`Custom price for ${name}`}
                    inputMode="decimal"
                    maxLength={32}
                    autoComplete="off"
                    placeholder={price || t`Price`}
                    value={ownPrices[id] ?? ""}
                    onChange={(event) => setOwnPrices({ ...ownPrices, [id]: event.currentTarget.value })}
                  />
                )}
              </div>
            );
          })}
        </fieldset>
      ))}
      <div className={styles.bar} data-shown={ticked.size > 0}>
        {add.isError && (
          <Notice tone="bad">
            {refused === undefined ? describeError(add.error) : t`The price “${refused.price}” ${refused.message}.`}
          </Notice>
        )}
        <div className={styles.all}>
          <label>
            <span>{t`Price per drink (${kept.currency})`}</span>
            <input
              className={styles.price}
              inputMode="decimal"
              maxLength={32}
              autoComplete="off"
              required={[...ticked].some((one) => priceOf(one) === "")}
              value={price}
              onChange={(event) => setPrice(event.currentTarget.value)}
            />
          </label>
          <Button type="submit" look="primary" large disabled={add.isPending || ticked.size === 0}>
            {add.isPending ? t`Adding…` : t`Add ${ticked.size} to menu`}
          </Button>
        </div>
      </div>
    </form>
  );
}
