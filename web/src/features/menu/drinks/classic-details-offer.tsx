import { t } from "@lingui/core/macro";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { fillInClassicDetails, listClassicsWithoutDetails } from "~/client/sdk.gen";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { joinNames } from "~/lib/lists";
import { describeError } from "~/lib/problem";
import { readStored, writeStored } from "~/lib/storage";

const NAMES_SHOWN_MAX = 3;

/** Offers the library's tastes, glass and garnish for the classics on the menu that lack them. */
export function ClassicDetailsOffer({ bar }: { bar: string }) {
  const storageKey = `classic-details-declined.${bar}`;
  const [isDeclined, setIsDeclined] = useState(() => readStored(storageKey, Boolean) === true);
  const queryClient = useQueryClient();
  const queryKey = ["classic-details", bar];
  const { data } = useQuery({
    queryKey,
    queryFn: () => unwrap(listClassicsWithoutDetails({ path: { bar } })),
    enabled: !isDeclined,
  });
  const fillIn = useMutation({
    mutationFn: () => unwrap(fillInClassicDetails({ path: { bar } })),
    onSuccess: () => {
      showToast(t`Tastes, glasses and garnishes added.`);
      queryClient.setQueryData(queryKey, { drinks: [] });
      return queryClient.invalidateQueries({ queryKey: ["drinks", bar] });
    },
    onError: (error) => showToast(describeError(error), { isBad: true }),
  });
  if (isDeclined || !data?.drinks.length) return null;
  const names = joinNames(data.drinks, NAMES_SHOWN_MAX);
  const decline = () => {
    writeStored(storageKey, true);
    setIsDeclined(true);
  };
  return (
    <Notice tone="accent">
      <p>{t`Add the usual taste, glass and garnish to ${names}? Your own entries stay.`}</p>
      <div className="cluster">
        <Button disabled={fillIn.isPending} onClick={() => fillIn.mutate()}>{t`Add details`}</Button>
        <Button look="quiet" onClick={decline}>{t`No, thanks`}</Button>
      </div>
    </Notice>
  );
}
