import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { createPortal } from "react-dom";
import { getMenu } from "~/client/sdk.gen";
import type { MenuAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Loaded } from "~/components/staff/section";
import { LoopbackWarning } from "~/components/staff/shared-link";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { describeContents } from "~/lib/label";
import { formatMoney } from "~/lib/money";
import { useRefreshOn } from "~/lib/refresh-on";
import { useIsOwner } from "~/lib/session";
import { menuTranslator } from "~/lib/translations";
import { useTables, type Table } from "./api";
import styles from "./menu-card.module.css";
import printed from "./print-sheet.module.css";
import { FirstTable } from "./share-view";
import { describeExpiry, PrintedCode } from "./table-code";

interface MenuCardProps {
  bar: string;
  productIds: readonly string[];
}

/** Opens a preview of the card with these drinks and the bar's QR code. While it is open, only the card prints. */
export function MenuCardButton(props: MenuCardProps) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setIsOpen(true)}>{t`Menu card`}</Button>
      {isOpen && (
        <Dialog title={t`Menu card`} onClose={() => setIsOpen(false)}>
          <Preview {...props} />
        </Dialog>
      )}
    </>
  );
}

function Preview({ bar, productIds }: MenuCardProps) {
  const queryKey = ["menu", bar, "card"];
  useRefreshOn(bar, /^menu\.published/, queryKey);
  const menu = useQuery({
    queryKey,
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(getMenu({ path: { bar }, headers }))),
  });
  const tables = useTables(bar);
  const isOwner = useIsOwner(bar);
  const show = (shown: MenuAnswer, table: Table | undefined) => {
    if (table === undefined) return isOwner ? <FirstTable bar={bar} /> : <p>{t`An owner can add tables.`}</p>;
    const card = <Card {...{ bar, productIds, table }} menu={shown} readAt={tables.dataUpdatedAt} />;
    return (
      <div className="stack">
        <Button look="primary" onClick={() => print()}>{t`Print`}</Button>
        <LoopbackWarning />
        {card}
        {createPortal(<div className={printed.sheet}>{card}</div>, document.body)}
      </div>
    );
  };
  return (
    <Loaded query={menu} label={t`Loading menu`}>
      {(shown) => (
        <Loaded query={tables} label={t`Loading code`}>
          {({ items }) => show(shown, items[0])}
        </Loaded>
      )}
    </Loaded>
  );
}

function Card({
  bar,
  productIds,
  menu,
  table,
  readAt,
}: MenuCardProps & { menu: MenuAnswer; table: Table; readAt: number }) {
  const words = menuTranslator(menu);
  const drinks = menu.sections.flatMap(({ products }) => products).filter(({ id }) => productIds.includes(id));
  return (
    <article className={styles.card} data-testid="menu-card">
      <h3>{menu.bar.name}</h3>
      <ul>
        {drinks.map((drink) => {
          // Print the regular price, because a card outlasts a happy hour and staff prices are not for guests.
          const price = menu.bar.party_mode ? 0 : (drink.regular_price_minor ?? drink.price_minor);
          return (
            <li key={drink.id}>
              <strong>
                <bdi>{words.nameOf(drink).text}</bdi> {price > 0 && `· ${formatMoney(price, drink.currency)}`}
              </strong>
              <span>{(drink.summary ?? drink.ingredients).map((name) => words.ingredient(name).text).join(" · ")}</span>
              <small>{describeContents(drink)}</small>
            </li>
          );
        })}
      </ul>
      <footer>
        <PrintedCode bar={bar} table={table} readAt={readAt}>
          <strong>{t`Scan to order`}</strong>
          <span>{t`No account or app needed.`}</span>
        </PrintedCode>
        {table.code_kind === "daily" && <small>{describeExpiry(table)}</small>}
      </footer>
    </article>
  );
}
