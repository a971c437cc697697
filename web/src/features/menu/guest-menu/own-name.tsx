import type { ShownName } from "~/lib/translations";
import styles from "./own-name.module.css";

/** How the bar calls what is shown by a translated name: so a guest can say it at the counter. */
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
