import { joinNames } from "~/lib/lists";
import { plural, t } from "@lingui/core/macro";
import type { ProductChangeAnswer } from "~/client/types.gen";
import { Disclosure, Hint } from "~/components/staff/section";

const SHOWN_MAX = 100; // The most names that are listed for each kind of change.

/** Lists how publishing would change each drink on the current menu. */
export function Changes({ changes }: { changes: readonly ProductChangeAnswer[] }) {
  const changed = changes.filter(({ change }) => change === "changed");
  const kept = changes.filter(({ change }) => change === "not_in_file");
  const unchanged = changes.filter(({ change }) => change === "unchanged").length;
  return (
    <div>
      {changed.length > 0 && (
        <Disclosure title={t`Changed drinks (${changed.length})`} data-testid="import-changed">
          <ul>
            {changed.slice(0, SHOWN_MAX).map(({ product, fields }) => (
              <li key={product}>
                <strong>{product}</strong>
                {fields.map(({ field, before, after }) => (
                  <Hint key={field}>
                    {field}:{" "}
                    {before !== "" && (
                      <>
                        <del>{before}</del> →{" "}
                      </>
                    )}
                    {after === "" ? t`nothing` : after}
                  </Hint>
                ))}
              </li>
            ))}
          </ul>
          {changed.length > SHOWN_MAX && <p>{t`Showing the first ${SHOWN_MAX}.`}</p>}
        </Disclosure>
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
        <Disclosure title={t`Not in the file, kept on the menu (${kept.length})`}>
          <p>
            {joinNames(
              kept.map(({ product }) => product),
              SHOWN_MAX,
            )}
          </p>
        </Disclosure>
      )}
    </div>
  );
}
