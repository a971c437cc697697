import type { ShownName } from "~/lib/translations";
import styles from "./both-names.module.css";

/** Shows a translated name next to the bar's original name, which is the one that the staff know. */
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
