import { t } from "@lingui/core/macro";
import { Trans } from "@lingui/react/macro";
import { Select } from "~/components/field";
import { Check } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import type { Order } from "./api";
import { changeDeviceSettings, useDeviceSettings } from "./device-settings";
import { markPrinted, withoutTicket } from "./tickets";

/** The settings for a receipt printer connected to this device. */
export function TicketOptions({ orders }: { orders: readonly Order[] }) {
  const { paper, printsTickets } = useDeviceSettings();
  return (
    <>
      <h3>{t`Tickets`}</h3>
      <Select
        label={t`Paper width`}
        value={paper}
        options={[
          ["58", t`58 mm`],
          ["80", t`80 mm`],
        ]}
        onChange={(value) => changeDeviceSettings({ paper: value === "58" ? "58" : "80" })}
      />
      <Check
        checked={printsTickets}
        onChange={({ target }) => {
          markPrinted(withoutTicket(orders, [])); // Do not print orders that are already accepted.
          changeDeviceSettings({ printsTickets: target.checked });
        }}
      >
        {t`Print accepted orders automatically`}{" "}
        <Hint>
          <Trans>
            Your browser will ask before each print. To print straight to the default printer, start Chrome or Chromium
            with <code>--kiosk-printing</code>. Turn this on for one device only.
          </Trans>
        </Hint>
      </Check>
    </>
  );
}
