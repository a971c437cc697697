import { plural, t } from "@lingui/core/macro";
import { useEffect, useLayoutEffect, useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { showFailure } from "~/components/staff/failure-toast";
import { FieldRow } from "~/components/staff/form";
import { Hint, Section } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { Notice } from "~/components/states";
import { joinNames } from "~/lib/lists";
import { CHOOSE_DRINKS_HASH, useChangePartyPlan, type PartyPlan } from "~/lib/party-plan";
import { useIsOwner } from "~/lib/session";
import { PartyList } from "./party-list";

// The limits of the API.
const GUESTS_MAX = 500;
const DRINKS_PER_GUEST_MAX = 20;
const TYPING_PAUSE_MS = 400;

interface PartyPageProps {
  bar: string;
  plan: PartyPlan;
  /** The button that prints the menu card. */
  card: ReactNode;
  /** The open questions. They wait for the party to start, so that they move no row between two ticks. */
  notice: ReactNode;
  onShowRestocking(): void;
}

/** The shopping page while a party is planned: its size, its shopping list and its menu. */
export function PartyPage({ bar, plan, card, notice, onShowRestocking }: PartyPageProps) {
  const isOwner = useIsOwner(bar);
  const change = useChangePartyPlan(bar, showFailure);
  const drinks = { to: "/work/$bar/drinks", params: { bar } } as const;
  const hiddenCount = plan.product_ids.length - plan.drinks.length;
  const orderedCount = plan.drinks.reduce((sum, { ordered }) => sum + ordered, 0);
  // This page's address has a hash, for which the router keeps the previous page's scroll position.
  useLayoutEffect(() => {
    scrollTo({ top: 0, behavior: "instant" });
  }, []);
  return (
    <StaffPage
      title={t`Party`}
      back={{ label: t`Back to drinks`, link: drinks }}
      menu={[
        isOwner && { label: t`Change drinks`, link: { ...drinks, hash: CHOOSE_DRINKS_HASH } },
        { label: t`Regular shopping list`, onAction: onShowRestocking },
        isOwner && {
          label: t`Discard party`,
          isDanger: true,
          onAction: () => change.mutate({ product_ids: [] }),
          confirm: {
            question: t`Discard this party?`,
            answer: t`Discard party`,
            text: t`Guests see the full menu. What you have bought stays on the shelf.`,
          },
        },
      ]}
    >
      <Section
        title={t`Party menu`}
        hint={plan.is_menu_on ? t`Guests see only these drinks.` : t`Guests still see the full menu.`}
      >
        <p>{joinNames(plan.drinks.map(({ name }) => name))}</p>
        {hiddenCount > 0 && (
          <Notice tone="warn">
            {plural(hiddenCount, {
              one: "One of the drinks you chose is hidden or archived, so it is left out.",
              other: "# of the drinks you chose are hidden or archived, so they are left out.",
            })}
          </Notice>
        )}
        <div className="cluster">
          {isOwner && (
            <Button
              look={plan.is_menu_on ? "secondary" : "primary"}
              disabled={plan.drinks.length === 0 && !plan.is_menu_on}
              onClick={() => change.mutate({ is_menu_on: !plan.is_menu_on })}
            >
              {plan.is_menu_on ? t`Back to full menu` : t`Start party menu`}
            </Button>
          )}
          {card}
        </div>
        {plan.is_menu_on && notice}
      </Section>
      <Section title={t`Guests`}>
        <FieldRow>
          <Count bar={bar} plan={plan} field="guest_count" label={t`Number of guests`} max={GUESTS_MAX} />
          <Count
            bar={bar}
            plan={plan}
            field="drinks_per_guest"
            label={t`Drinks per guest`}
            max={DRINKS_PER_GUEST_MAX}
          />
        </FieldRow>
        <Hint data-testid="party-size">
          {plural(plan.guest_count * plan.drinks_per_guest, {
            one: "The list assumes one drink in total.",
            other: "The list assumes # drinks in total, spread evenly over the party menu.",
          })}
        </Hint>
        {orderedCount > 0 && <Hint>{t`Already ordered today: ${orderedCount}. The list covers the rest.`}</Hint>}
      </Section>
      <PartyList bar={bar} plan={plan} />
    </StaffPage>
  );
}

interface CountProps {
  bar: string;
  plan: PartyPlan;
  field: "guest_count" | "drinks_per_guest";
  label: string;
  max: number;
}

/** Saves after a pause in typing, because a phone's number pad has no key to confirm with. */
function Count({ bar, plan, field, label, max }: CountProps) {
  const { mutate } = useChangePartyPlan(bar, showFailure);
  const [typed, setTyped] = useState<string | null>(null);
  const count = /^\d+$/.test(typed?.trim() ?? "") ? Number(typed) : 0;
  const isValid = count >= 1 && count <= max;
  useEffect(() => {
    if (!isValid) return undefined;
    // Afterwards the field shows the saved number, also if saving has failed.
    const onSettled = () => setTyped((now) => (now === typed ? null : now));
    const timer = setTimeout(() => mutate({ [field]: count }, { onSettled }), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed, count, isValid, field, mutate]);
  return (
    <Field
      label={label}
      inputMode="numeric"
      autoComplete="off"
      readOnly={!useIsOwner(bar)}
      value={typed ?? String(plan[field])}
      error={typed === null || isValid ? undefined : t`Enter a whole number from 1 to ${max}.`}
      onFocus={(event) => event.currentTarget.select()}
      onChange={(event) => setTyped(event.currentTarget.value)}
    />
  );
}
