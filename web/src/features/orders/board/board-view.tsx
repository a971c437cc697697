import { t } from "@lingui/core/macro";
import { useRef, useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import { Main, useDocumentTitle } from "~/components/page";
import { LineNotice, NoticeLine } from "~/components/staff/notice-line";
import { PageHeader } from "~/components/staff/staff-page";
import { staleClass } from "~/components/stale-notice";
import { ErrorState, Skeleton } from "~/components/states";
import { useIsHome } from "~/lib/bar-kind";
import { useArrivals } from "~/lib/order-arrivals";
import { useNow } from "~/lib/time";
import { SCREEN_HEARTBEAT_MS, useIsStale } from "~/lib/use-is-stale";
import { useWakeLock } from "~/lib/wake-lock";
import { useWorkingOrders, type Order } from "./api";
import { BoardColumn } from "./board-column";
import { ColumnLinks } from "./column-links";
import { COLUMNS, HOME_COLUMN, isNew } from "./columns";
import { densityFor, isWaitingWide, type Density } from "./density";
import { useDeviceSettings } from "./device-settings";
import { ExpiredOrders, ExpiryWarning } from "./expiry";
import { KeysDialog } from "./keys-dialog";
import { LeftOverOrders } from "./left-over";
import type { BoardContext } from "./order-card";
import { PausedNotice, useOrderingSwitch } from "./ordering-switch";
import { OptionsDialog } from "./options-dialog";
import { useBottleQuestion } from "./other-bottle";
import { pedalMove } from "./pedal";
import { stillToMake } from "./line-edits";
import { findHeldBack } from "./rounds";
import { RecipeDialog, type OpenRecipe } from "./recipe-dialog";
import { useBoardNames, useRecipes } from "~/lib/recipes";
import { TotalsBar } from "./totals-bar";
import { useBatch } from "./use-batch";
import { useBoardKeys } from "./use-board-keys";
import { useCancelled, withDeparted } from "./use-cancelled";
import { useKeptFocus } from "./use-kept-focus";
import { useMoves, type AddUndoStep, type Step } from "./use-moves";
import { useTickets } from "./use-tickets";
import styles from "./board.module.css";

const NOTHING: readonly Order[] = [];
const HIGHLIGHT_MS = 6_000;
const AGES_MS = 5_000; // Order ages are shown in whole minutes.

interface BoardViewProps {
  bar: string;
  /** Renders the button that pours a drink without an order. */
  pour(addUndoStep: AddUndoStep): ReactNode;
  /** Other features' entries in the line of notices. */
  notices: ReactNode;
}

/** The live queue: new orders, those in progress, and those ready for pickup. */
export function BoardView({ bar, pour, notices }: BoardViewProps) {
  const orders = useWorkingOrders(bar);
  const isStale = useIsStale(orders, SCREEN_HEARTBEAT_MS);
  useDocumentTitle(t`Orders`);
  useWakeLock(useDeviceSettings().staysAwake);
  const ids = orders.data?.map(({ id }) => id);
  const arrivals = useArrivals(ids, HIGHLIGHT_MS);
  const now = useNow(AGES_MS);
  const isHome = useIsHome(bar);
  const { move: moveNow, lastStep, addStep, movingIds } = useMoves(bar, isHome);
  const { move, question } = useBottleQuestion(bar, moveNow);
  const { departed, dismiss } = useCancelled(bar, orders.data, movingIds);
  const { printTicket, printer } = useTickets(bar, orders.data ?? NOTHING);
  const newCount = orders.data?.filter(isNew).length ?? 0;
  const { density, isWide } = useBoardLayout(orders.data?.length ?? 0, newCount);
  const names = useBoardNames(bar);
  const recipes = useRecipes(bar).data;
  const batch = useBatch(orders.data ?? NOTHING);
  const [recipe, setRecipe] = useState<OpenRecipe | null>(null);
  const [dialog, setDialog] = useState<"keys" | "options" | null>(null);
  const [showsTotals, setShowsTotals] = useState(false);
  const ordering = useOrderingSwitch(bar);
  const close = () => setDialog(null);
  const root = useRef<HTMLDivElement>(null);
  const cards = useRef<HTMLDivElement>(null);
  useKeptFocus(cards);
  useBoardKeys(root, () => {
    const next = pedalMove(withDeparted(orders.data ?? NOTHING, departed), isHome);
    // The press was meant for the cancelled ticket, not for the one behind it.
    if (departed.some(({ order }) => order === next?.order)) dismiss(next?.order.id ?? "");
    // Ignore a second pedal press until the first one has moved the order.
    else if (next !== null && !movingIds.has(next.order.id)) move(next);
  });

  const board: BoardContext = {
    bar,
    arrivals,
    movingIds,
    departed,
    marked: batch.marked,
    heldBack: findHeldBack(orders.data ?? NOTHING),
    density: isHome ? "roomy" : density,
    isHome,
    recipes,
    names,
    now,
    onMove: move,
    onDismiss: dismiss,
    onPrint: printTicket,
    onRecipe: ({ lines }, first) => setRecipe({ lines: lines.map(stillToMake), first }),
  };
  return (
    <Main width="full">
      <div ref={root} className={styles.page} data-home={isHome}>
        <PageHeader
          title={t`Orders`}
          primary={isHome ? pour(addStep) : <LastStep step={lastStep} />}
          menu={[
            ordering,
            !isHome && {
              label: t`Pickup screen`,
              link: { to: "/bars/$bar/pickup", params: { bar }, target: "_blank" },
            },
            { label: t`Options`, onAction: () => setDialog("options") },
            !isHome && { label: t`Shortcuts`, onAction: () => setDialog("keys") },
          ]}
        />
        <button type="button" hidden aria-label={t`Shortcuts`} data-key="?" onClick={() => setDialog("keys")} />
        <div className={styles.notices}>
          <NoticeLine>
            {isStale && (
              <LineNotice
                tone="urgent"
                label={t`Not connected. New orders may be waiting.`}
                data-testid="stale-notice"
              />
            )}
            {ordering?.isPaused && <PausedNotice {...ordering} />}
            <ExpiryWarning orders={orders.data ?? NOTHING} now={now} />
            {notices}
            <ExpiredOrders bar={bar} names={names} working={orders.data ?? NOTHING} />
            <LeftOverOrders bar={bar} names={names} queue={orders.data ?? NOTHING} />
          </NoticeLine>
          {!isHome && pour(addStep)}
        </div>
        {orders.isPending && <Skeleton rows={4} label={t`Loading board`} />}
        {orders.isError && orders.data === undefined && (
          <ErrorState error={orders.error} onRetry={() => void orders.refetch()} />
        )}
        {orders.data !== undefined && !isStale && !isHome && (
          <ColumnLinks orders={orders.data} board={cards}>
            <Button
              aria-expanded={showsTotals}
              disabled={batch.drinks.length === 0}
              onClick={() => {
                setShowsTotals(!showsTotals);
                batch.choose(null);
                scrollTo(0, 0);
              }}
            >{t`To make`}</Button>
          </ColumnLinks>
        )}
        {!isHome && (
          <div className={styles.totals} data-open={showsTotals}>
            <TotalsBar
              batch={batch}
              names={names}
              onMove={move}
              onRecipe={(line) => setRecipe({ lines: [line], first: 0 })}
            />
          </div>
        )}
        {orders.data !== undefined && (
          <div
            ref={cards}
            className={`${styles.board} ${staleClass(isStale)}`}
            data-testid="board"
            data-density={board.density}
            data-home={isHome}
            data-wide={isWide}
            data-work
          >
            {(isHome ? [HOME_COLUMN] : COLUMNS).map((column) => (
              <BoardColumn key={column.phase} column={column} orders={orders.data} board={board} isStale={isStale}>
                {isHome && <LastStep step={lastStep} />}
              </BoardColumn>
            ))}
          </div>
        )}
        {printer}
        {question}
        {dialog === "keys" && <KeysDialog onClose={close} />}
        {dialog === "options" && <OptionsDialog bar={bar} orders={orders.data ?? NOTHING} onClose={close} />}
        {recipe !== null && <RecipeDialog bar={bar} names={names} {...recipe} onClose={() => setRecipe(null)} />}
      </div>
    </Main>
  );
}

function LastStep({ step }: { step: Step | undefined }) {
  return (
    <>
      <p role="status" className={styles.news}>
        {step?.text}
      </p>
      {step?.undo && <Button data-key="Backspace" onClick={step.undo}>{t`Undo`}</Button>}
    </>
  );
}

/** Chooses the ticket size and column widths from the number of orders, unless this device has a fixed size. */
function useBoardLayout(count: number, waiting: number) {
  const { density: chosen } = useDeviceSettings();
  const [before, setBefore] = useState<{ density: Density; isWide: boolean }>({ density: "roomy", isWide: true });
  const density = densityFor(count, before.density);
  const isWide = isWaitingWide(waiting, count - waiting, before.isWide);
  if (density !== before.density || isWide !== before.isWide) setBefore({ density, isWide });
  return { density: chosen === "auto" ? density : chosen, isWide };
}
