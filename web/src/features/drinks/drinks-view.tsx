import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { Button, ButtonLink } from "~/components/button";
import { ErrorState, Notice, Pill, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { usePartyMode } from "~/lib/bar";
import { formatMoney } from "~/lib/money";
import { describeError } from "~/lib/problem";
import { useChangeDrink, useDrinks, type Product, type Report } from "./api";
import styles from "./drinks.module.css";
import { groupBySection } from "./order";

const UNLOCKS_SHOWN_MAX = 3;
const onError = (error: unknown) => showToast(describeError(error), { isBad: true });

interface DrinksViewProps {
  bar: string;
  isOwner: boolean;
  /** What a bar without drinks shows. */
  empty: ReactNode;
}

/** Everything that the bar sells: what can be made, what it earns, and in which order guests read it. */
export function DrinksView({ bar, isOwner, empty }: DrinksViewProps) {
  const drinks = useDrinks(bar);
  const isParty = usePartyMode(bar);
  if (drinks.isPending) return <Skeleton rows={6} label={t`Loading drinks`} />;
  if (drinks.data === undefined) return <ErrorState error={drinks.error} onRetry={() => void drinks.refetch()} />;
  const { report } = drinks.data;
  const products = drinks.data.products.filter(({ status }) => status !== "archived");
  const archived = drinks.data.products.filter(({ status }) => status === "archived");
  if (drinks.data.products.length === 0) return empty;
  const sections = groupBySection(products);
  const reports = new Map(report.products.map((one) => [one.product_id, one]));
  return (
    <>
      <p role="status">{t`${report.makeable_count} of ${products.length} available now.`}</p>
      <p className={styles.detail}>{t`Sold-out drinks stay on the menu but can’t be ordered.`}</p>
      {isParty && <p className={styles.detail}>{t`Party mode is on: drinks are free, and no prices are shown.`}</p>}
      <Unlocks report={report} />
      {sections.map((section) => (
        <section key={section.name} className={styles.section}>
          <h2>{section.name}</h2>
          <ul>
            {section.products.map((product) => {
              const Row = product.needs_price ? UnpricedRow : DrinkRow;
              return (
                <Row key={product.id} bar={bar} product={product} report={reports.get(product.id)} isOwner={isOwner} />
              );
            })}
          </ul>
        </section>
      ))}
      {archived.length > 0 && <Archived bar={bar} products={archived} />}
    </>
  );
}

/** Off every list, with their names still taken: so they must be seen, and come back by one tap. */
function Archived({ bar, products }: { bar: string; products: Product[] }) {
  const change = useChangeDrink(bar);
  return (
    <section className={styles.section}>
      <div className={styles.heading}>
        <h2>{t`Archived`}</h2>
      </div>
      <ul>
        {products.map((product) => (
          <li key={product.id} className={styles.row}>
            <span className={styles.name}>{product.name}</span>
            <Button
              disabled={change.isPending}
              aria-label={t`Restore ${product.name}`}
              onClick={() => change.mutate({ product, change: { status: "active" } }, { onError })}
            >
              {t`Restore`}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Unlocks({ report }: { report: Report }) {
  if (report.unlocks.length === 0) return null;
  return (
    <Notice tone="accent">
      <p>{t`One ingredient short:`}</p>
      <ul>
        {report.unlocks.slice(0, UNLOCKS_SHOWN_MAX).map((unlock) => (
          <li key={unlock.ingredient_id}>
            <strong>{unlock.name}</strong>: {joinNames(unlock.products)}
          </li>
        ))}
      </ul>
    </Notice>
  );
}

interface DrinkRowProps {
  bar: string;
  product: Product;
  report: Report["products"][number] | undefined;
  /** Only they may change it. */
  isOwner: boolean;
}

function DrinkRow({ bar, product, report, isOwner }: DrinkRowProps) {
  const change = useChangeDrink(bar);
  const { name, currency, eighty_sixed: isOff, status } = product;
  const isParty = usePartyMode(bar);
  const margin = report?.margin_minor;
  return (
    <li className={styles.row} data-testid="bar-drink" data-makeable={report?.makeable}>
      <div className={styles.words}>
        <span className={styles.name}>{name}</span>
        <span className={styles.detail}>
          {!isParty && formatMoney(product.price_minor, currency)}
          {!isParty && typeof margin === "number" && t`, margin ${formatMoney(margin, currency)}`}
          {typeof product.servings_left === "number" &&
            (isParty ? t`${product.servings_left} left` : t`, ${product.servings_left} left`)}
        </span>
        {product.choice_groups !== undefined && (
          <span className={styles.detail}>{joinNames(product.choice_groups)}</span>
        )}
        {report !== undefined && !report.makeable && <span className={styles.detail}>{describeMissing(report)}</span>}
      </div>
      <span className={styles.actions}>
        {status !== "active" && <Pill tone="plain">{t`Hidden`}</Pill>}
        {isOff && <Pill tone="bad">{t`Sold out`}</Pill>}
        {isOwner && (
          <ButtonLink
            look="quiet"
            aria-label={t`Edit ${name}`}
            to="/work/$bar/drinks/$productId"
            params={{ bar, productId: product.id }}
          >
            {t`Edit`}
          </ButtonLink>
        )}
        {isOwner && (
          <ButtonLink
            look="quiet"
            aria-label={t`Modifiers for ${name}`}
            to="/work/$bar/drinks/$productId/choices"
            params={{ bar, productId: product.id }}
          >{t`Modifiers`}</ButtonLink>
        )}
        <Button
          disabled={change.isPending}
          aria-label={isOff ? t`Mark available: ${name}` : t`Mark sold out: ${name}`}
          onClick={() => change.mutate({ product, change: { eighty_sixed: !isOff } }, { onError })}
        >
          {isOff ? t`Mark available` : t`Mark sold out`}
        </Button>
      </span>
    </li>
  );
}

/** A drink that came from elsewhere waits for its price; before that, nothing else can be done with it. */
function UnpricedRow({ bar, product: { id, name }, isOwner }: DrinkRowProps) {
  return (
    <li className={styles.row} data-testid="bar-drink">
      <div className={styles.words}>
        <span className={styles.name}>{name}</span>
        <span className={styles.detail}>{t`Hidden from guests until you set a price.`}</span>
      </div>
      {isOwner && (
        <ButtonLink
          aria-label={t`Set price for ${name}`}
          to="/work/$bar/drinks/$productId"
          params={{ bar, productId: id }}
        >
          {t`Set price`}
        </ButtonLink>
      )}
    </li>
  );
}

function describeMissing({ missing, stand_ins: standIns }: Report["products"][number]): string {
  const instead = new Map(standIns.map((one) => [one.missing.ingredient_id, one.instead.name]));
  const names = missing.map(({ ingredient_id: id, name }) => {
    const other = instead.get(id);
    return other === undefined ? name : t`${name} (or ${other})`;
  });
  return t`Out of ${joinNames(names)}`;
}
