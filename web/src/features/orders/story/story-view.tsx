import { t } from "@lingui/core/macro";
import type { OrderAnswer, OrderStoryAnswer } from "~/client/types.gen";
import { ButtonLink } from "~/components/button";
import { Hint, Loaded, Section } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { Pill } from "~/components/states";
import { formatPrice } from "~/lib/money";
import { statusTexts } from "~/lib/order-status";
import { barTimeFormat } from "~/lib/time";
import { useOrderStory } from "./api";
import { Drinks } from "./drinks";
import { Timeline } from "./timeline";
import { nameActor, namePayment } from "./words";
import styles from "./story.module.css";

const formatDate = barTimeFormat({ dateStyle: "full" });

/** Shows staff what happened to one order. */
export function StoryView({ bar, orderId }: { bar: string; orderId: string }) {
  const query = useOrderStory(bar, orderId);
  const number = query.data?.order.number;
  return (
    <StaffPage
      title={number === undefined ? t`Order details` : t`Order ${number}`}
      back={{ label: t`Back`, link: { to: "/work/$bar", params: { bar } }, prefersHistory: true }}
    >
      <Loaded query={query} label={t`Loading the order`}>
        {(story) => (
          <>
            <Summary order={story.order} />
            <div className={styles.columns}>
              <div className={styles.column}>
                <Drinks story={story} />
                <Payment bar={bar} story={story} />
              </div>
              <Timeline story={story} />
            </div>
          </>
        )}
      </Loaded>
    </StaffPage>
  );
}

function Summary({ order }: { order: OrderAnswer }) {
  const { short, tone } = statusTexts(order.status);
  const who = [order.tab_label ?? order.table_name, nameActor(order.customer_name ?? "")];
  return (
    <div className={styles.spread}>
      <p>
        <strong>{who.filter(Boolean).join(" · ")}</strong> <Hint>{formatDate(order.placed_at)}</Hint>
      </p>
      <Pill tone={tone}>{short}</Pill>
    </div>
  );
}

function Payment({ bar, story: { order, payment } }: { bar: string; story: OrderStoryAnswer }) {
  if (payment === null && order.total_minor === 0) return null;
  return (
    <Section title={t`Payment`}>
      <p className={styles.spread}>
        <strong>{payment === null ? t`Total` : namePayment(payment)}</strong>{" "}
        <strong className="number">{formatPrice(payment?.amount_minor ?? order.total_minor, order.currency)}</strong>
      </p>
      {payment === null ? (
        <Hint>{t`This order was not on a tab, so no payment is recorded.`}</Hint>
      ) : (
        <div className="cluster">
          {payment.tabs.map(({ id, number }) => (
            <ButtonLink key={id} to="/work/$bar/tabs/$tabId" params={{ bar, tabId: id }}>
              {t`Tab ${number}`}
            </ButtonLink>
          ))}
        </div>
      )}
    </Section>
  );
}
