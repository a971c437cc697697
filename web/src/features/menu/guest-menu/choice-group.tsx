import { t } from "@lingui/core/macro";
import type { OfferedGroupAnswer } from "~/client/types.gen";
import { Chip, Chips } from "~/components/chips";
import { selectedOptions } from "~/lib/choices";
import { useCurrentBar } from "~/lib/bar-look";
import { formatMoney } from "~/lib/money";
import type { MenuTranslator } from "~/lib/translations";
import type { Choosing } from "./use-choosing";

function describeCount({ min, max, options }: OfferedGroupAnswer): string {
  if (min === max) return max === 1 ? "" : t`choose ${max}`;
  if (min > 0) return t`choose ${min} to ${max}`;
  return max === options.length ? "" : t`up to ${max}`;
}

/** Shows one group's options. Unavailable options stay visible, with the reason. */
export function ChoiceGroup({
  group,
  choosing,
  words,
}: {
  group: OfferedGroupAnswer;
  choosing: Choosing;
  words: MenuTranslator;
}) {
  const isParty = useCurrentBar()?.party_mode === true;
  const chosen = selectedOptions(group, choosing.wanted).map(({ name }) => name);
  const kept = group.max === 1 ? [] : chosen;
  return (
    <Chips legend={words.ingredient(group.name).text} hint={describeCount(group)}>
      {group.options.map(({ name, price_minor: minor, available }) => {
        const isChosen = chosen.includes(name);
        const fits = available && choosing.fits(group.name, name);
        const price =
          minor === 0 || isParty ? "" : (minor > 0 ? "+" : "") + formatMoney(minor, choosing.drink.currency);
        const reason = available ? t`unavailable with your selection` : t`Sold out`;
        return (
          <Chip
            key={name}
            type={group.min === 1 && group.max === 1 ? "radio" : "checkbox"}
            name={group.name}
            label={words.ingredient(name).text}
            hint={fits ? price : `(${reason})`}
            checked={isChosen}
            disabled={!isChosen && (!fits || kept.length >= group.max)}
            onChange={() =>
              choosing.choose(group.name, isChosen ? chosen.filter((one) => one !== name) : [...kept, name])
            }
          />
        );
      })}
    </Chips>
  );
}
