import { t } from "@lingui/core/macro";
import { useState } from "react";
import { chooseTopics } from "~/client/sdk.gen";
import { Select } from "~/components/field";
import { Check } from "~/components/staff/form";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";
import { currentLanguage } from "~/lib/language";
import { describeError } from "~/lib/problem";
import { useChange, type Destination, type Topic } from "./api";

type Chosen = Pick<Destination, "topics" | "digest_hour">;

const nameTopics = (): Record<Topic, string> => ({
  stock_low: t`An ingredient runs low`,
  stock_out: t`An ingredient runs out`,
  order_placed: t`A new order arrives`,
  order_waiting: t`An order is waiting with no staff present`,
  digest: t`Morning digest and shopping list`,
  backup_failed: t`A backup fails`,
  member_lost: t`A server goes down`,
});

function listHours() {
  const format = new Intl.DateTimeFormat(currentLanguage(), { timeStyle: "short", timeZone: "UTC" });
  return Array.from({ length: 24 }, (_, hour) => [String(hour), format.format(hour * 3_600_000)] as const);
}

/** Lets the user choose which alerts one destination gets. Each change is saved at once. */
export function TopicChoices({ one, allowed }: { one: Destination; allowed: readonly Topic[] }) {
  const save = useChange((body: Chosen) => unwrap(chooseTopics({ path: { destination_id: one.id }, body })), one.id);
  const [unsaved, setUnsaved] = useState<Chosen | null>(null);
  const { topics, digest_hour: hour } = unsaved ?? one;
  const change = (changed: Partial<Chosen>) => {
    const chosen = { topics, digest_hour: hour, ...changed };
    setUnsaved(chosen);
    save.mutate(chosen, { onSettled: () => setUnsaved(null) });
  };
  const toggle = (topic: Topic) =>
    change({ topics: topics.includes(topic) ? topics.filter((other) => other !== topic) : [...topics, topic] });
  const names = nameTopics();
  return (
    <>
      <div>
        {allowed.map((topic) => (
          <Check key={topic} checked={topics.includes(topic)} onChange={() => toggle(topic)}>
            {names[topic]}
          </Check>
        ))}
      </div>
      {topics.includes("digest") && (
        <Select
          label={t`Send the digest at`}
          value={String(hour)}
          options={listHours()}
          onChange={(value) => change({ digest_hour: Number(value) })}
        />
      )}
      {save.isError && <Notice tone="bad">{describeError(save.error)}</Notice>}
    </>
  );
}
