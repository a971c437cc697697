import { plural, t } from "@lingui/core/macro";
import type { BarAnswer } from "~/client/types.gen";
import { Notice } from "~/components/states";
import { lookOf } from "~/lib/bar-look";
import styles from "./hero.module.css";

/** Whose menu it is: the bar's photograph and logo, its name below them on the page's own ground. */
export function Hero({ bar, drinkCount }: { bar: BarAnswer; drinkCount: number }) {
  const { logo, photograph } = lookOf(bar);
  return (
    <header className={styles.hero}>
      {photograph !== null && (
        <img
          className={styles.photograph}
          src={photograph.medium}
          srcSet={`${photograph.medium} 480w, ${photograph.large} 1024w`}
          sizes="100vw"
          width={photograph.width}
          height={photograph.height}
          alt=""
        />
      )}
      {logo !== null && <img className={styles.logo} src={logo.small} width={logo.width} height={logo.height} alt="" />}
      <h1 className={styles.name}>{bar.name}</h1>
      <p className={styles.tagline}>
        {plural(drinkCount, { one: "# drink, made to order", other: "# drinks, made to order" })}
      </p>
      {bar.ordering_state === "paused" && (
        <Notice tone="warn">{t`The bar isn’t taking orders right now. Check back soon.`}</Notice>
      )}
    </header>
  );
}
