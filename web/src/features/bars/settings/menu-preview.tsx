import { t } from "@lingui/core/macro";
import { Glass } from "~/components/glass";
import { Hint } from "~/components/staff/section";
import { accentProperties } from "~/lib/accent";
import { formatPrice } from "~/lib/money";
import { useGuestMenu, type Bar } from "./api";
import styles from "./look.module.css";

const DRINKS_SHOWN = 3;

/** Previews the top of the guests' menu in the colour that is being chosen. */
export function MenuPreview({ bar, color }: { bar: Bar; color: string | null }) {
  const menu = useGuestMenu(bar.slug);
  const section = menu.data?.sections[0];
  const { logo, photograph } = bar.look;
  return (
    <figure
      className={styles.preview}
      {...(color !== null && { "data-accent": color, style: Object.fromEntries(accentProperties(color)) })}
      data-testid="menu-preview"
    >
      <figcaption>
        <Hint>{t`Guest preview`}</Hint>
      </figcaption>
      <div className={styles.card}>
        {photograph !== null && <img src={photograph.medium} alt="" className={styles.photograph} />}
        <div className={styles.title}>
          {logo !== null && <img src={logo.small} alt="" className={styles.logo} />}
          <strong>{bar.name}</strong>
        </div>
        {section !== undefined && <span className={styles.section}>{section.name}</span>}
        {section?.products.slice(0, DRINKS_SHOWN).map(({ id, name, price_minor, ingredients, kinds }) => (
          <div key={id} className={styles.drink}>
            <Glass name={name} ingredients={kinds ?? ingredients} sizePx={40} />
            <span>{name}</span>
            <span className="number">{formatPrice(price_minor, bar.currency)}</span>
          </div>
        ))}
        <span className={styles.order}>{t`View order`}</span>
      </div>
    </figure>
  );
}
