import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { List, ListRow } from "~/components/staff/list";

/** The board's keyboard shortcuts and their descriptions. */
const keys = (): [keys: string[], meaning: string][] => [
  [["↓", "J"], t`Next order`],
  [["↑", "K"], t`Previous order`],
  [["→", "←"], t`Next or previous column`],
  [[t({ message: "Enter", comment: "The key" })], t`Bump order: start, ready, picked up`],
  [[t({ message: "Backspace", comment: "The key" })], t`Undo last action`],
  [["R"], t`Show recipes`],
  [["O"], t`Order details: accept, reject, print`],
  [["P"], t`Print ticket`],
  [["T"], t`All-day counts (Enter selects the orders)`],
  [["M"], t`Bump selected orders`],
  [["?"], t`Show shortcuts`],
];

export function KeysDialog({ onClose }: { onClose(): void }) {
  return (
    <Dialog title={t`Keyboard shortcuts`} onClose={onClose}>
      <div className="stack">
        <List>
          {keys().map(([names, meaning]) => (
            <ListRow key={meaning} title={meaning} end={<kbd>{names.join(" / ")}</kbd>} />
          ))}
        </List>
        <Button look="primary" large wide onClick={onClose}>{t`Back to board`}</Button>
      </div>
    </Dialog>
  );
}
