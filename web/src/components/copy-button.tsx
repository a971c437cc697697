import { t } from "@lingui/core/macro";
import { Button } from "./button";
import { showToast } from "./toasts";

interface CopyButtonProps {
  text: string;
  /** "Copy the link". */
  label: string;
  /** "Link copied." */
  done: string;
}

/** Copies `text`. Browsers offer no clipboard to pages that came over plain HTTP. */
export function CopyButton({ text, label, done }: CopyButtonProps) {
  if (!("clipboard" in navigator))
    return <small>{t`Select the text to copy it. The copy button requires HTTPS.`}</small>;
  return <Button onClick={() => void navigator.clipboard.writeText(text).then(() => showToast(done))}>{label}</Button>;
}
