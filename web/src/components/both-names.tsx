import type { ShownName } from "~/lib/translations";
import styles from "./both-names.module.css";

/** The reader's name, and beside it the one that stands on the bottle and is said at the counter. */
export function BothNames({ name: { text, lang, own } }: { name: ShownName }) {
  return (
    <>
      <span lang={lang}>{text}</span>
      {own !== null && (
        <>
          {" "}
          <bdi className={styles.own} lang={own.lang}>
            {own.text}
          </bdi>
        </>
      )}
    </>
  );
}
