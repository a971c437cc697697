import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { NewApiKeyAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { showFailure } from "~/components/staff/failure-toast";
import { List, ListRow } from "~/components/staff/list";
import { Secret } from "~/components/staff/secret";
import { Hint, Loaded } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { Notice, Pill } from "~/components/states";
import { formatRelative, useNow } from "~/lib/time";
import { useApiKeys, useRevokeApiKey, type ApiKey } from "./api";
import { listAccess, NewKeyForm } from "./new-key-form";

/** Lists the bar's API keys, and shows a new one once. */
export function ApiKeysView({ bar }: { bar: string }) {
  const keys = useApiKeys(bar);
  const now = useNow(15_000);
  const [created, setCreated] = useState<NewApiKeyAnswer | null>(null);
  const [isAdding, setIsAdding] = useState(false);
  const onCreated = (key: NewApiKeyAnswer) => {
    setCreated(key);
    setIsAdding(false);
  };
  const onRevoked = (id: string) => setCreated((shown) => (shown?.id === id ? null : shown));
  return (
    <StaffPage
      title={t`API keys`}
      primary={<Button look="primary" aria-haspopup="dialog" onClick={() => setIsAdding(true)}>{t`New key`}</Button>}
    >
      <Hint>{t`An API key lets a script or another app, such as Home Assistant, use this bar without your password.`}</Hint>
      {created !== null && <Secret kind="key" text={created.token} testId="api-key-token" />}
      <Loaded query={keys} label={t`Loading API keys`}>
        {(all) => (
          <List>
            {all.map((apiKey) => (
              <KeyRow key={apiKey.id} apiKey={apiKey} bar={bar} now={now} onRevoked={onRevoked} />
            ))}
          </List>
        )}
      </Loaded>
      {isAdding && (
        <Dialog title={t`New key`} onClose={() => setIsAdding(false)}>
          <NewKeyForm bar={bar} onCreated={onCreated} />
        </Dialog>
      )}
    </StaffPage>
  );
}

interface KeyRowProps {
  apiKey: ApiKey;
  bar: string;
  now: number;
  onRevoked(id: string): void;
}

function KeyRow({ apiKey, bar, now, onRevoked }: KeyRowProps) {
  const revoke = useRevokeApiKey(bar);
  const { id, name, creator_name: creator } = apiKey;
  const when = apiKey.last_used_at && formatRelative(apiKey.last_used_at, now);
  const access = listAccess().find(([value]) => value === apiKey.access)?.[1];
  return (
    <ListRow
      data-testid="api-key"
      title={name}
      badge={apiKey.is_active ? <Pill tone="plain">{access}</Pill> : <Pill tone="bad">{t`Inactive`}</Pill>}
      detail={[t`Created by ${creator}`, when === null ? t`Never used` : t`Last used ${when}`].join(" · ")}
      menu={[
        {
          label: t`Revoke key`,
          isDanger: true,
          isDisabled: revoke.isPending,
          confirm: {
            question: t`Revoke ${name}?`,
            answer: t`Revoke key`,
            text: t`Anything that uses this key loses access immediately.`,
          },
          // Not `mutate`: the row is gone by the time that its callbacks would run.
          onAction: () => void revoke.mutateAsync(id).then(() => onRevoked(id), showFailure),
        },
      ]}
    >
      {!apiKey.is_active && (
        <Notice tone="bad">{t`This key stopped working when a backup was restored. Revoke it and create a new one.`}</Notice>
      )}
    </ListRow>
  );
}
