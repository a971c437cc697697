import { t } from "@lingui/core/macro";
import { useEffect, useState } from "react";
import { Button } from "~/components/button";
import { changeDeviceSettings, useDeviceSettings } from "./device-settings";
import { isFree } from "./pedal";

/** Records the key that a foot pedal sends. To the browser, a pedal is a keyboard with one key. */
export function PedalChoice() {
  const { pedal } = useDeviceSettings();
  const [isListening, setIsListening] = useState(false);
  const [refused, setRefused] = useState<string | null>(null);

  useEffect(() => {
    if (!isListening) return undefined;
    const learn = (event: KeyboardEvent) => {
      event.preventDefault();
      event.stopPropagation();
      setIsListening(false);
      if (event.key === "Escape") return;
      if (isFree(event.key)) changeDeviceSettings({ pedal: event.key });
      else setRefused(event.key);
    };
    addEventListener("keydown", learn, { capture: true });
    return () => removeEventListener("keydown", learn, { capture: true });
  }, [isListening]);

  const listen = () => {
    setRefused(null);
    setIsListening(true);
  };
  return (
    <div className="stack">
      <p>
        {pedal === null
          ? t`Use a foot pedal to mark the oldest order ready or start the next one.`
          : t`The foot pedal (key “${pedal}”) marks the oldest order ready or starts the next one.`}
      </p>
      <div className="cluster">
        <Button onClick={listen}>{isListening ? t`Press the pedal now…` : t`Set up foot pedal`}</Button>
        {pedal !== null && (
          <Button look="quiet" onClick={() => changeDeviceSettings({ pedal: null })}>{t`Remove pedal`}</Button>
        )}
      </div>
      <p role="status">
        {refused !== null &&
          t`The “${refused}” key is already in use. Set the pedal to another key, such as F9 or Page Down.`}
      </p>
    </div>
  );
}
