import { useQuery } from "@tanstack/react-query";
import {
  blockGuest,
  changeTableCode,
  clearTable,
  createTable,
  listGuests,
  listTables,
  removeTable,
  setTableCodeKind,
} from "~/client/sdk.gen";
import type { GuestAnswer, TableAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { isProblem } from "~/lib/problem";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";

export type Table = TableAnswer;
export type Guest = GuestAnswer;

const REFRESH_MS = 30_000; // Codes rotate and guests join without a stream event.
const GUESTS_SHOWN_MAX = 50;

export function useTables(bar: string) {
  return useQuery({
    queryKey: ["tables", bar],
    queryFn: () => unwrap(listTables({ path: { bar } })),
    refetchInterval: REFRESH_MS,
  });
}

export function useGuests(bar: string) {
  return useQuery({
    queryKey: ["tables", bar, "guests"],
    queryFn: async () => (await unwrap(listGuests({ path: { bar }, query: { limit: GUESTS_SHOWN_MAX } }))).items,
    refetchInterval: REFRESH_MS,
  });
}

/** Adds tables in order. Names are unique at a bar, so repeating it, even after a failure part-way, adds each once. */
export function useAddTables(bar: string) {
  return useRefreshingMutation(["tables", bar], async (names: readonly string[]) => {
    for (const name of names) {
      try {
        await unwrap(createTable({ path: { bar }, body: { name } }));
      } catch (error) {
        if (!isProblem(error, "name_taken")) throw error;
      }
    }
  });
}

export function useRemoveTable(bar: string) {
  return useRefreshingMutation(["tables", bar], ({ id }: Table) =>
    unwrap(removeTable({ path: { bar, table_id: id } })),
  );
}

export function useChangeCode(bar: string) {
  return useRefreshingMutation(["tables", bar], ({ id }: Table) =>
    unwrap(changeTableCode({ path: { bar, table_id: id } })),
  );
}

/** Switches a table's code between permanent and daily. */
export function useSwitchCodeKind(bar: string) {
  return useRefreshingMutation(["tables", bar], ({ id, code_kind }: Table) =>
    unwrap(
      setTableCodeKind({
        path: { bar, table_id: id },
        body: { code_kind: code_kind === "daily" ? "permanent" : "daily" },
      }),
    ),
  );
}

export function useClearTable(bar: string) {
  return useRefreshingMutation(["tables", bar], ({ id }: Table) => unwrap(clearTable({ path: { bar, table_id: id } })));
}

export function useBlockGuest(bar: string) {
  return useRefreshingMutation(["tables", bar], ({ id }: Guest) => unwrap(blockGuest({ path: { guest_id: id } })));
}
