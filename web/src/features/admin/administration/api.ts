import { keepPreviousData, useInfiniteQuery, useMutation, useQueryClient } from "@tanstack/react-query";
import { exportManagedBar } from "~/client/sdk.gen";
import { showFailure } from "~/components/staff/failure-toast";
import { unwrap } from "~/lib/api";
import { saveFile } from "~/lib/save-file";

const PAGE_SIZE = 10; // Small, because the server computes the storage use of each listed bar.

export type ListPage<Item> = (query: {
  search: string;
  limit: number;
  cursor?: string;
}) => Promise<{ items: Item[]; next_cursor: string | null }>;

export function usePages<Item>(name: string, search: string, list: ListPage<Item>) {
  return useInfiniteQuery({
    queryKey: ["admin", name, search],
    queryFn: ({ pageParam }) => list({ search, limit: PAGE_SIZE, ...(pageParam !== "" && { cursor: pageParam }) }),
    initialPageParam: "",
    getNextPageParam: ({ next_cursor }) => next_cursor,
    placeholderData: keepPreviousData,
  });
}

/** A mutation that refetches the list called `name` on success, and shows a toast on failure. */
export function useChange<Output, Input = void>(name: string, change: (input: Input) => Promise<Output>) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: change,
    onError: showFailure,
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ["admin", name] }),
  });
}

export async function downloadBar(slug: string): Promise<void> {
  saveFile(`${slug}.zip`, await unwrap(exportManagedBar({ path: { bar: slug }, parseAs: "blob" })));
}
