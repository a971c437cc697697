import { Trans } from "@lingui/react/macro";
import { Notice } from "~/components/states";
import type { OrderNames } from "~/lib/order-names";
import styles from "./cart.module.css";
import type { Shortage } from "./shortage";

export function ShortageNotice({ shortages, names }: { shortages: readonly Shortage[]; names: OrderNames }) {
  return (
    <Notice tone="bad">
      <p>
        <Trans>
          <strong>The bar can’t make all of this.</strong> Your order hasn’t been placed. Remove an item and try again.
        </Trans>
      </p>
      <ul className={styles.shortages} data-testid="shortages">
        {shortages.map(({ name: own, needed, available }) => {
          const name = names.ingredient(own).text;
          return (
            <li key={own}>
              <Trans>
                <strong>{name}</strong>: this order needs {needed}, {available} left
              </Trans>
            </li>
          );
        })}
      </ul>
    </Notice>
  );
}
