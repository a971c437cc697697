import { Reduced } from "~/components/reduced";
import { asChosen, describeChoices, isOffered, priceOf } from "~/lib/choices";
import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import { Trans } from "@lingui/react/macro";
import type { ReactNode } from "react";
import { BothNames } from "~/components/both-names";
import { Glass } from "~/components/glass";
import { Stepper } from "~/components/stepper";
import { formatPrice } from "~/lib/money";
import type { OrderNames } from "~/lib/order-names";
import { describeOffHours } from "~/lib/serving-hours";
import { LINE_QUANTITY_MAX, type CartLine } from "./cart";
import styles from "./cart.module.css";
import type { OfferedDrink } from "./ways-out";

interface CartLineRowProps {
  line: CartLine;
  /** Undefined if the drink is no longer on the menu. */
  drink: OfferedDrink | undefined;
  names: OrderNames;
  short: readonly string[];
  /** Describes the substitutions for ingredients that have run out. Empty if there are none. */
  replaced: string;
  /** Describes the drink's allergens and alcohol content. */
  contents: string;
  /** The warning about the guest's allergens in this drink. Empty if there are none. */
  warning: string;
  isLocked: boolean;
  onChange(quantity: number): void;
  onAllowSubstitutes(isAllowed: boolean): void;
  /** The alternatives that are offered if the bar cannot make the drink. */
  children?: ReactNode;
}

/** Returns the one reason why the line cannot be ordered, or nothing if it can. */
function describeProblem(line: CartLine, drink: OfferedDrink | undefined, lacking: readonly string[]): string {
  if (drink === undefined) return t`No longer on the menu`;
  if (!drink.available) return describeOffHours(drink) ?? t`Just sold out`;
  if (!isOffered(drink, line.choices)) return t`This combination is unavailable`;
  return lacking.length > 0 ? t`Not enough ${joinNames(lacking)}` : "";
}

export function CartLineRow({
  line,
  drink,
  names,
  short,
  replaced,
  contents,
  warning,
  isLocked,
  onChange,
  onAllowSubstitutes,
  children,
}: CartLineRowProps) {
  const isGone = drink === undefined || !drink.available;
  const name = names.drink(line.productId, line.name);
  const lacking = short.map((own) => names.ingredient(own).text);
  const problem = describeProblem(line, drink, lacking);
  const rest = warning !== "" && contents.startsWith(`${warning} · `) ? contents.slice(warning.length + 3) : contents;
  const chosen = describeChoices(asChosen(drink, line.choices), names);
  return (
    <li className={styles.line} data-testid="cart-line">
      <Glass name={line.name} ingredients={drink?.kinds ?? drink?.ingredients ?? []} sizePx={48} isEmpty={isGone} />
      <div className={styles.words}>
        <span className={styles.name}>
          <BothNames name={name} />
        </span>
        {chosen !== "" && <span>{chosen}</span>}
        {line.note !== "" && <span className={styles.note}>“{line.note}”</span>}
        {problem !== "" && (
          <span className={styles.problem} role="alert">
            {problem}
          </span>
        )}
        {children}
        {warning !== "" && (
          <span className={styles.problem} data-testid="allergens">
            {warning}
          </span>
        )}
        {contents !== warning && <span className={styles.note}>{rest}</span>}
        {replaced !== "" && (
          <span className={styles.note} data-testid="replaced">
            {t`With ${replaced}`}
          </span>
        )}
        {(replaced !== "" || line.noSubstitutes === true) && (
          <label className={styles.choice}>
            <Trans>
              <input
                type="checkbox"
                checked={line.noSubstitutes === true}
                disabled={isLocked}
                onChange={(event) => onAllowSubstitutes(!event.currentTarget.checked)}
              />
              No substitutes
            </Trans>
          </label>
        )}
        {drink !== undefined && (
          <span className={`${styles.price} number`}>
            {formatPrice(priceOf(drink, line.choices).price_minor * line.quantity, drink.currency)}{" "}
            <Reduced price={priceOf(drink, line.choices)} currency={drink.currency} quantity={line.quantity} isBrief />
          </span>
        )}
      </div>
      {isLocked ? (
        <span className="number">× {line.quantity}</span>
      ) : (
        <Stepper label={name.text} value={line.quantity} min={0} max={LINE_QUANTITY_MAX} onChange={onChange} />
      )}
    </li>
  );
}
