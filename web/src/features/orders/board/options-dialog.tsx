import { t } from "@lingui/core/macro";
import { Dialog } from "~/components/dialog";
import { Select } from "~/components/field";
import { playChime } from "~/lib/chime";
import { useIsOwner } from "~/lib/session";
import { canStayAwake, useIsAwake } from "~/lib/wake-lock";
import type { Order } from "./api";
import { changeDeviceSettings, parseSettings, useDeviceSettings } from "./device-settings";
import { OrderingRules } from "./ordering-rules";
import { PedalChoice } from "./pedal-choice";
import { Switch } from "./switch";
import { TicketOptions } from "./ticket-options";
import styles from "./dialogs.module.css";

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
      <div className={styles.form}>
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
        <Switch
          label={t`Use keyboard shortcuts`}
          hint={t`Press ? on the board to see all shortcuts.`}
          isOn={hasKeys}
          onChange={(isOn) => changeDeviceSettings({ hasKeys: isOn })}
        />
        <PedalChoice />
        <Switch
          label={t`Play a sound for new orders`}
          hint={t`On an iPhone, silent mode mutes the sound for new orders.`}
          isOn={chimes}
          onChange={(isOn) => {
            changeDeviceSettings({ chimes: isOn });
            if (isOn) playChime();
          }}
        />
        <Switch
          label={t`Keep screen on`}
          hint={canStayAwake() && !isRefused ? undefined : whyScreenSleeps()}
          isOn={staysAwake && canStayAwake()}
          isDisabled={!canStayAwake()}
          onChange={(isOn) => changeDeviceSettings({ staysAwake: isOn })}
        />
        <TicketOptions orders={orders} />
        {isOwner && <OrderingRules bar={bar} />}
      </div>
    </Dialog>
  );
}
