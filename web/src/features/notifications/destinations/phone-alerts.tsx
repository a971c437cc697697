import { t } from "@lingui/core/macro";
import { useState } from "react";
import { addPhoneDestination } from "~/client/sdk.gen";
import type { PhoneTopicAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { CopyButton } from "~/components/copy-button";
import { Segments } from "~/components/staff/filter-bar";
import { List } from "~/components/staff/list";
import { Hint, Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";
import { describeError } from "~/lib/problem";
import { useChange, useDestinations } from "./api";
import { DestinationRow } from "./delivery-row";
import styles from "./phone-alerts.module.css";

/** Sends new orders to the ntfy app, which needs no HTTPS. `isSetUpOnly` is for a page that lists the destination. */
export function PhoneAlerts({ isSetUpOnly = false }: { isSetUpOnly?: boolean }) {
  const found = useDestinations().data;
  const add = useChange(() => unwrap(addPhoneDestination({ body: { name: t`My phone (ntfy)` } })));
  if (found === undefined) return null;
  const phone = found.items.find(({ id }) => id === found.phone_id);
  const topic = phone && add.data;
  const host = found.ntfy_server && found.topics.includes("order_placed") && new URL(found.ntfy_server).host;
  if (phone === undefined ? !host : isSetUpOnly && topic === undefined) return null;
  return (
    <Section title={t`Alerts on your phone`}>
      {phone === undefined && <p>{t`Hear about new orders while your phone is in your pocket.`}</p>}
      {phone !== undefined && topic === undefined && phone.error === null && <p>{t`Phone alerts are on.`}</p>}
      {host && (
        <Hint>
          {t`Alerts go through ${host}, an outside service, and need internet access. They contain the bar’s name, order numbers and drinks, but no guests’ names.`}
        </Hint>
      )}
      {topic !== undefined && <Subscription topic={topic} />}
      {add.isError && <Notice tone="bad">{describeError(add.error)}</Notice>}
      {phone === undefined ? (
        <div className="cluster">
          <Button disabled={add.isPending} onClick={() => add.mutate()}>{t`Alert my phone`}</Button>
        </div>
      ) : (
        <List>
          <DestinationRow one={phone} />
        </List>
      )}
    </Section>
  );
}

function Subscription({ topic }: { topic: PhoneTopicAnswer }) {
  const [phone, setPhone] = useState(/iPhone|iPad|Macintosh/.test(navigator.userAgent) ? "iphone" : "android");
  const isAndroid = phone === "android";
  const server = new URL(topic.web_url).origin;
  return (
    <>
      <Segments
        label={t`Your phone`}
        value={phone}
        options={[
          ["android", "Android"],
          ["iphone", "iPhone"],
        ]}
        onChange={setPhone}
      />
      <ol className={styles.steps}>
        <li>{t`Install the free ntfy app and allow its notifications.`}</li>
        <li>
          <p>
            {isAndroid
              ? t`Scan this code, or tap + in ntfy and enter the topic below.`
              : t`In ntfy, tap + and enter the topic below. To copy it on the phone, scan this code: it’s the end of the address.`}
          </p>
          <img src={isAndroid ? topic.android_qr : topic.web_qr} width={200} height={200} alt={t`QR code for ntfy`} />
          <code data-testid="ntfy-topic">{topic.topic}</code>
          <Hint>{t`Server: ${server}. Keep the topic private: anyone who knows it can read your alerts.`}</Hint>
          <div className="cluster centred">
            <CopyButton text={topic.topic} label={t`Copy topic`} done={t`Topic copied.`} />
            {isAndroid && navigator.userAgent.includes("Android") && (
              <Button onClick={() => location.assign(topic.android_url)}>{t`Open in ntfy`}</Button>
            )}
          </div>
        </li>
        <li>{t`Send a test.`}</li>
      </ol>
    </>
  );
}
