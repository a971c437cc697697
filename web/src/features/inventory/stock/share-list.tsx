import { t } from "@lingui/core/macro";
import { useRef } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { TextArea } from "~/components/field";
import { showToast } from "~/components/toasts";

/**
 * Shares the list as plain text. It has fallbacks for plain HTTP, where browsers have no share sheet and no clipboard
 * API.
 */
export function ShareList({ lines, onClose }: { lines: readonly string[]; onClose(): void }) {
  const sheet = useRef<HTMLDivElement>(null);
  const title = t`Shopping list`;
  const text = [title, ...lines.map((line) => `- ${line}`)].join("\n");
  const body = encodeURIComponent(text.replaceAll("\n", "\r\n"));
  const copy = () => {
    sheet.current?.querySelector("textarea")?.select();
    // oxlint-disable-next-line typescript/no-deprecated -- the only way to copy over plain HTTP
    showToast(document.execCommand("copy") ? t`List copied.` : t`Select the text to copy it.`);
  };
  return (
    <Dialog title={t`Share list`} onClose={onClose}>
      <div ref={sheet} className="stack">
        <TextArea label={t`Still to buy`} readOnly rows={Math.min(lines.length + 2, 12)} value={text} />
        <div className="cluster">
          {"share" in navigator && (
            // The promise rejects when the user closes the share sheet.
            // oxlint-disable-next-line baseline-js/use-baseline -- Detected above.
            <Button look="primary" onClick={() => void navigator.share({ text }).catch(() => undefined)}>
              {t`Share…`}
            </Button>
          )}
          <Button onClick={copy}>{t`Copy list`}</Button>
          <Button onClick={() => location.assign(`sms:?&body=${body}`)}>{t`Send as text message`}</Button>
          <Button onClick={() => location.assign(`mailto:?subject=${encodeURIComponent(title)}&body=${body}`)}>
            {t`Send as email`}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
