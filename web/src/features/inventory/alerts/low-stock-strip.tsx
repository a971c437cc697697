import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { ButtonLink } from "~/components/button";
import { Corrections } from "~/components/staff/corrections";
import { joinNames } from "~/lib/lists";
import { byUrgency, describeAffected, describeState, useAlertedLevels, type Level } from "~/lib/stock-levels";
import { guardTaps } from "~/lib/tap-guard";
import { GotIt } from "./got-it";
import styles from "./low-stock.module.css";

const OTHERS_NAMED_MAX = 2;

/** An acknowledged alert is shown again when its drinks sell out, unless staff marked the ingredient as empty. */
function needsAttention({ alert, state, marked_empty: isMarkedEmpty, drink_count: drinkCount }: Level): boolean {
  return alert?.state === "open" || (state === "out" && !isMarkedEmpty && drinkCount > 0);
}

/** The board's most urgent shortage with its answers, and the names of the others. */
export function LowStockStrip({ bar }: { bar: string }) {
  const [first, ...others] = (useAlertedLevels(bar).data ?? []).filter(needsAttention).toSorted(byUrgency);
  if (first === undefined) return null;
  const names = joinNames(
    others.map(({ name }) => name),
    OTHERS_NAMED_MAX,
  );
  return (
    <section
      ref={guardTaps}
      aria-label={t`Low stock`}
      className={styles.strip}
      data-state={first.state}
      data-has-others={others.length > 0}
    >
      <p role="status">
        <Link className={styles.text} to="/work/$bar/alerts" params={{ bar }}>
          <span>
            <strong>{describeState(first)}</strong> <span className={styles.affected}>{describeAffected(first)}</span>
          </span>
        </Link>
      </p>
      <ButtonLink look="quiet" to="/work/$bar/alerts" params={{ bar }}>
        {others.length > 0 && <span className={styles.others}>{t`Also: ${names}`}</span>}
        <span className={styles.all}>{others.length > 0 ? t`All ${{ count: others.length + 1 }}` : t`Details`}</span>
      </ButtonLink>
      <Corrections key={first.ingredient_id} bar={bar} level={first} />
      {first.state === "low" && first.alert && <GotIt key={first.alert.id} bar={bar} alert={first.alert} />}
    </section>
  );
}
