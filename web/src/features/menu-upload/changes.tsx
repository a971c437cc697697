import { joinNames } from "~/lib/lists";
import { plural, t } from "@lingui/core/macro";
import type { ProductChangeAnswer } from "~/client/types.gen";
import styles from "./upload.module.css";

const SHOWN_MAX = 100; // Of a kind. More names than that help nobody.

/** What publishing would do to the menu of today, drink by drink. */
export function Changes({ changes }: { changes: readonly ProductChangeAnswer[] }) {
  const changed = changes.filter(({ change }) => change === "changed");
  const kept = changes.filter(({ change }) => change === "not_in_file");
  const unchanged = changes.filter(({ change }) => change === "unchanged").length;
  return (
    <div className={styles.changes}>
      {changed.length > 0 && (
        <details className={styles.details} data-testid="import-changed">
          <summary>{t`Changed drinks (${changed.length})`}</summary>
          <ul>
            {changed.slice(0, SHOWN_MAX).map(({ product, fields }) => (
              <li key={product}>
                <strong>{product}</strong>
                {fields.map(({ field, before, after }) => (
                  <div key={field} className={styles.note}>
                    {field}:{" "}
                    {before !== "" && (
                      <>
                        <del>{before}</del> →{" "}
                      </>
                    )}
                    {after === "" ? "nothing" : after}
                  </div>
                ))}
              </li>
            ))}
          </ul>
          {changed.length > SHOWN_MAX && <p>{t`Showing the first ${SHOWN_MAX}.`}</p>}
        </details>
      )}
      {unchanged > 0 && (
        <p>
          {plural(unchanged, {
            one: "One drink is unchanged.",
            other: "# drinks are unchanged.",
          })}
        </p>
      )}
      {kept.length > 0 && (
        <details className={styles.details}>
          <summary>{t`Not in the file, kept on the menu (${kept.length})`}</summary>
          <p>
            {joinNames(
              kept.map(({ product }) => product),
              SHOWN_MAX,
            )}
          </p>
        </details>
      )}
    </div>
  );
}
