import { t } from "@lingui/core/macro";
import { Button } from "./button";
import { showToast } from "./toasts";

interface CopyButtonProps {
  text: string;
  /** The button's text, such as "Copy link". */
  label: string;
  /** The toast after copying, such as "Link copied." */
  done: string;
  look?: "primary" | "secondary";
}

/** Copies `text`. Over plain HTTP, as at most home bars, there is no Clipboard API, so it copies a selection
 * instead. */
async function copy(text: string, button: HTMLElement): Promise<void> {
  if (isSecureContext) return navigator.clipboard.writeText(text);
  const field = Object.assign(document.createElement("textarea"), { value: text, readOnly: true });
  field.className = "visually-hidden";
  button.after(field); // A dialog makes the rest of the page inert.
  field.select();
  const isCopied = document.execCommand("copy");
  field.remove();
  button.focus();
  if (!isCopied) throw new Error("The browser refused to copy.");
}

export function CopyButton({ text, label, done, look = "secondary" }: CopyButtonProps) {
  return (
    <Button
      look={look}
      onClick={({ currentTarget }) =>
        void copy(text, currentTarget).then(
          () => showToast(done),
          () => showToast(t`Copying didn’t work. Select the text and copy it yourself.`, { isBad: true }),
        )
      }
    >
      {label}
    </Button>
  );
}
