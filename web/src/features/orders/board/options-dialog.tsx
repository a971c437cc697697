import { t } from "@lingui/core/macro";
import { Dialog } from "~/components/dialog";
import { Select } from "~/components/field";
import { Check } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { playChime } from "~/lib/chime";
import { useIsOwner } from "~/lib/session";
import { canStayAwake, useIsAwake } from "~/lib/wake-lock";
import type { Order } from "./api";
import { changeDeviceSettings, parseSettings, useDeviceSettings } from "./device-settings";
import { OrderingRules } from "./ordering-rules";
import { PedalChoice } from "./pedal-choice";
import { TicketOptions } from "./ticket-options";

function whyScreenSleeps(): string {
  if (canStayAwake()) return t`Not active: the screen may turn off. Tap the screen, or turn off battery saving.`;
  return isSecureContext ? t`Not available in this browser.` : t`Requires a secure (HTTPS) connection.`;
}

interface OptionsDialogProps {
  bar: string;
  orders: readonly Order[];
  onClose(): void;
}

/** The board's settings, for this device and for the whole bar. */
export function OptionsDialog({ bar, orders, onClose }: OptionsDialogProps) {
  const { density, hasKeys, chimes, staysAwake } = useDeviceSettings();
  const isRefused = !useIsAwake() && staysAwake;
  const isOwner = useIsOwner(bar);
  return (
    <Dialog title={t`Board options`} onClose={onClose}>
      <div className="stack">
        <h3>{t`On this device`}</h3>
        <Select
          label={t`Ticket size`}
          value={density}
          options={[
            ["auto", t`Automatic`],
            ["roomy", t`Large`],
            ["close", t`Medium`],
            ["tight", t`Small`],
          ]}
          onChange={(value) => changeDeviceSettings({ density: parseSettings({ density: value }).density })}
        />
        <Check checked={hasKeys} onChange={({ target }) => changeDeviceSettings({ hasKeys: target.checked })}>
          {t`Use keyboard shortcuts`} <Hint>{t`Press ? on the board to see all shortcuts.`}</Hint>
        </Check>
        <PedalChoice />
        <Check
          checked={chimes}
          onChange={({ target }) => {
            changeDeviceSettings({ chimes: target.checked });
            if (target.checked) playChime();
          }}
        >
          {t`Play a sound for new orders`} <Hint>{t`On an iPhone, silent mode mutes the sound for new orders.`}</Hint>
        </Check>
        <Check
          checked={staysAwake && canStayAwake()}
          disabled={!canStayAwake()}
          onChange={({ target }) => changeDeviceSettings({ staysAwake: target.checked })}
        >
          {t`Keep screen on`} {(!canStayAwake() || isRefused) && <Hint>{whyScreenSleeps()}</Hint>}
        </Check>
        <TicketOptions orders={orders} />
        {isOwner && <OrderingRules bar={bar} />}
      </div>
    </Dialog>
  );
}
