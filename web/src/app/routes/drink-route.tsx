import { t } from "@lingui/core/macro";
import { useLocation, useNavigate, useRouter, useSearch } from "@tanstack/react-router";
import type { ReactNode } from "react";
import type { Actions } from "~/components/staff/actions";
import { StaffPage } from "~/components/staff/staff-page";
import { ArrangeView } from "~/features/menu/drinks/arrange-view";
import { DrinkEditor } from "~/features/menu/drinks/editor-view";
import { ChoicesView } from "~/features/menu/drinks/choices-view";
import { PricesView } from "~/features/menu/drinks/prices-view";

declare module "@tanstack/react-router" {
  interface HistoryState {
    /** Set by the recipe book, to which the editor then returns. */
    isFromBook?: boolean;
  }
}

const useIsFromBook = () => useLocation({ select: ({ state }) => state.isFromBook === true });

export function NewDrinkRoute({ bar }: { bar: string }) {
  return <EditorPage bar={bar} title={t`New drink`} />;
}

export function DrinkRoute({ bar, productId }: { bar: string; productId: string }) {
  return <EditorPage bar={bar} title={t`Edit drink`} productId={productId} />;
}

export function ArrangeRoute({ bar }: { bar: string }) {
  const navigate = useNavigate();
  return (
    <DrinksPage bar={bar} title={t`Arrange menu`}>
      <ArrangeView bar={bar} onSaved={() => void navigate({ to: "/work/$bar/drinks", params: { bar } })} />
    </DrinksPage>
  );
}

export function ChoicesRoute({ bar, productId }: { bar: string; productId: string }) {
  return (
    <DrinksPage bar={bar} title={t`Modifiers`}>
      <ChoicesView bar={bar} productId={productId} />
    </DrinksPage>
  );
}

export function PricesRoute({ bar }: { bar: string }) {
  return (
    <DrinksPage bar={bar} title={t`Happy hour and pricing`}>
      <PricesView bar={bar} />
    </DrinksPage>
  );
}

function EditorPage({ bar, title, productId }: { bar: string; title: string; productId?: string }) {
  // The route declares no search parameters, because its definition is part of the guests' first download.
  const { add }: Record<string, unknown> = useSearch({ strict: false });
  const adding = Array.isArray(add) ? add.filter((name) => typeof name === "string") : undefined;
  const [navigate, { history }, isFromBook] = [useNavigate(), useRouter(), useIsFromBook()];
  return (
    <DrinksPage
      bar={bar}
      title={title}
      menu={[
        productId !== undefined && {
          label: t`Modifiers`,
          link: { to: "/work/$bar/drinks/$productId/choices", params: { bar, productId } },
        },
      ]}
    >
      <DrinkEditor
        bar={bar}
        productId={productId}
        adding={adding}
        onSaved={() => (isFromBook ? history.back() : void navigate({ to: "/work/$bar/drinks", params: { bar } }))}
      />
    </DrinksPage>
  );
}

function DrinksPage({
  bar,
  title,
  menu,
  children,
}: {
  bar: string;
  title: string;
  menu?: Actions;
  children: ReactNode;
}) {
  const isFromBook = useIsFromBook();
  return (
    <StaffPage
      title={title}
      menu={menu}
      back={{
        label: isFromBook ? t`Recipes` : t`All drinks`,
        link: { to: "/work/$bar/drinks", params: { bar } },
        prefersHistory: isFromBook,
      }}
    >
      {children}
    </StaffPage>
  );
}
