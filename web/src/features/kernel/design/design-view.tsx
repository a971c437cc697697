import { Glass } from "~/components/glass";
import { ICON_NAMES, Icon } from "~/components/icon";
import { ComponentStates } from "./component-states";
import { StaffKit } from "./staff-kit";
import { Tokens } from "./tokens";
import styles from "./design.module.css";

/** Sample drinks that cover all glass shapes, with and without ice. */
const DRINKS: readonly (readonly [name: string, ...ingredients: string[]])[] = [
  ["Negroni", "Gin", "Campari", "Red vermouth"],
  ["Daiquiri", "White rum", "Lime juice"],
  ["Dry Martini", "Gin", "Dry vermouth"],
  ["Mojito", "White rum", "Mint", "Soda water"],
  ["French 75", "Gin", "Champagne"],
  ["Aperol Spritz", "Aperol", "Prosecco"],
  ["Espresso Martini", "Vodka", "Espresso"],
];

/**
 * A gallery of all components in every state, for building new pages and checking changes. It is for developers, so it
 * is not translated.
 */
export function DesignView() {
  return (
    <div className={styles.design} lang="en" dir="ltr">
      <Tokens />
      <ComponentStates />
      <StaffKit />
      <section aria-labelledby="glasses">
        <h2 id="glasses">Glasses</h2>
        <ul className={styles.row}>
          {DRINKS.map(([name, ...ingredients]) => (
            <li key={name} className={styles.sample}>
              <Glass name={name} ingredients={ingredients} sizePx={72} />
              {name}
            </li>
          ))}
        </ul>
      </section>
      <section aria-labelledby="icons">
        <h2 id="icons">Icons</h2>
        <ul className={styles.row}>
          {ICON_NAMES.map((name) => (
            <li key={name} className={styles.sample}>
              <Icon name={name} />
              <code>{name}</code>
            </li>
          ))}
        </ul>
      </section>
    </div>
  );
}
