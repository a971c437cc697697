import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getRegister } from "~/client/sdk.gen";
import type { CashierAnswer, RegisterAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { useRefreshOn } from "~/lib/refresh-on";
import { useAccount } from "~/lib/session";

/** The staff's PINs and permissions, and the register's favourites. */
export function useRegisterSetup(bar: string) {
  useRefreshOn(bar, /^(register|staff)\./, ["register", bar]);
  return useQuery({
    queryKey: ["register", bar],
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(getRegister({ path: { bar }, headers }))),
    staleTime: Infinity,
  });
}

export function useOwnCashier(bar: string): CashierAnswer | undefined {
  const id = useAccount()?.id;
  return useRegisterSetup(bar).data?.staff.find(({ account_id }) => account_id === id);
}

export function useChangeRegister<T>(bar: string, change: (value: T) => Promise<RegisterAnswer>) {
  const queryClient = useQueryClient();
  return useMutation({ mutationFn: change, onSuccess: (setup) => queryClient.setQueryData(["register", bar], setup) });
}
