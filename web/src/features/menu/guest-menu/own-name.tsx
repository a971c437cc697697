import type { ShownName } from "~/lib/translations";
import styles from "./own-name.module.css";

/** Shows the bar's original name beside a translated one, so that a guest can say it at the counter. */
export function OwnName({ name: { own } }: { name: ShownName }) {
  if (own === null) return null;
  return (
    <>
      {" "}
      <bdi className={styles.own} lang={own.lang}>
        {own.text}
      </bdi>
    </>
  );
}
