import { t } from "@lingui/core/macro";
import { Hint } from "~/components/staff/section";
import { Stepper } from "~/components/stepper";
import { formatMoney } from "~/lib/money";
import type { Tab } from "../api";
import { groupLines, priceOf, unpaidLines, type Line } from "../bill";
import styles from "../tabs.module.css";
import { joinParts, nameItem } from "../words";

interface LinePickerProps {
  tab: Tab;
  /** The lines to choose from. The default is the lines with an amount due. */
  lines?: Line[];
  /** The amount to show for a line. The default is its price. */
  minorOf?(line: Line): number;
  /** The numbers of the selected lines. */
  value: number[];
  onChange(numbers: number[]): void;
}

/** Selects individual servings on a tab, such as two of three Negronis. */
export function LinePicker({ tab, lines = unpaidLines(tab), minorOf = priceOf, value, onChange }: LinePickerProps) {
  return (
    <ul className={styles.list}>
      {groupLines(lines).map((group) => {
        const [line] = group;
        const numbers = group.map(({ number }) => number);
        const others = value.filter((number) => !numbers.includes(number));
        const price = formatMoney(minorOf(line), tab.currency);
        return (
          <li key={line.number} className={styles.row}>
            <span>
              {nameItem(line, group.length)}
              <Hint>{joinParts(t`${price} each`, tab.guest_names.length > 1 && line.actor_name)}</Hint>
            </span>
            <Stepper
              label={nameItem(line)}
              value={value.length - others.length}
              min={0}
              max={group.length}
              onChange={(count) => onChange([...others, ...numbers.slice(0, count)])}
            />
          </li>
        );
      })}
    </ul>
  );
}
