import { t } from "@lingui/core/macro";
import { ButtonLink } from "~/components/button";
import type { Actions } from "~/components/staff/actions";
import { StaffPage } from "~/components/staff/staff-page";
import { EmptyBar } from "~/features/bars/setup/empty-bar";
import { ToCheck } from "~/features/shelf/bottles/to-check/to-check";
import { useHasDrinks } from "~/features/menu/drinks/api";
import { DrinksView } from "~/features/menu/drinks/drinks-view";
import { useMenuActions } from "~/features/menu/drinks/menu-actions";
import { useSelection } from "~/features/menu/drinks/use-selection";
import { usePartyMode } from "~/lib/bar";
import { useIsHome } from "~/lib/bar-kind";
import { useIsOwner } from "~/lib/session";

export function DrinksRoute({ bar }: { bar: string }) {
  const isOwner = useIsOwner(bar);
  const hasDrinks = useHasDrinks(bar) === true; // The empty state offers its own three actions.
  const isParty = usePartyMode(bar);
  const isHome = useIsHome(bar);
  const selection = useSelection();
  const canEdit = isOwner && hasDrinks;
  const params = { bar };
  const actions = useMenuActions(bar, selection);
  const menu: Actions = [
    { label: t`What can I make?`, link: { to: "/work/$bar/classics", params } },
    isHome && { label: t`Select`, onAction: selection.open },
    { label: t`Arrange menu`, link: { to: "/work/$bar/drinks/order", params } },
    !isParty && { label: t`Happy hour and pricing`, link: { to: "/work/$bar/drinks/prices", params } },
    { label: t`Import or export`, link: { to: "/work/$bar/menu", params } },
    ...actions,
  ];
  return (
    <StaffPage
      title={t`Menu`}
      primary={
        canEdit && <ButtonLink look="primary" to="/work/$bar/drinks/new" params={params}>{t`New drink`}</ButtonLink>
      }
      menu={canEdit ? menu : []}
    >
      <ToCheck bar={bar} />
      <DrinksView bar={bar} isOwner={isOwner} selection={selection} empty={<EmptyBar bar={bar} isOwner={isOwner} />} />
    </StaffPage>
  );
}
