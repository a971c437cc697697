import { t } from "@lingui/core/macro";
import { createPortal } from "react-dom";
import { Button } from "~/components/button";
import { FormFooter } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { formatMoney } from "~/lib/money";
import styles from "../tabs.module.css";

export interface Row {
  label: string;
  note?: string;
  minor?: number;
  isSum?: boolean;
}

/** A block of rows in a bill, receipt or report. Screen, print and email all render the same blocks. */
export interface Block {
  heading?: string;
  rows: Row[];
}

interface FiguresProps {
  blocks: Block[];
  currency: string;
}

export function unlessZero(label: string, minor: number | null): Row[] {
  return minor ? [{ label, minor }] : [];
}

/** Returns a row for each non-empty text. */
export function textRows(...texts: (string | false)[]): Row[] {
  return texts.flatMap((label) => (label ? [{ label }] : []));
}

function Figure({ label, note, minor, currency }: Row & { currency: string }) {
  return (
    <>
      <span>
        {label} {note && <Hint>{note}</Hint>}
      </span>{" "}
      {minor !== undefined && <span className="number">{formatMoney(minor, currency)}</span>}
    </>
  );
}

export function Figures({ blocks, currency }: FiguresProps) {
  return (
    <div>
      {blocks
        .filter(({ rows }) => rows.length > 0)
        .map(({ heading, rows }, index) => (
          <div key={index} className={styles.block}>
            {heading !== undefined && <h2>{heading}</h2>}
            {rows.map((row, place) => (
              <p key={place} className={row.isSum ? `${styles.row} ${styles.sum}` : styles.row}>
                <Figure {...row} currency={currency} />
              </p>
            ))}
          </div>
        ))}
    </div>
  );
}

/** Shows an amount in large type, readable at arm's length. */
export function LargeFigure({ label, minor, currency }: { label: string; minor: number; currency: string }) {
  return (
    <p className={styles.large} role="status">
      {label} <strong>{formatMoney(minor, currency)}</strong>
    </p>
  );
}

function mailAddress(subject: string, { blocks, currency }: FiguresProps): string {
  const write = ({ label, note, minor }: Row) =>
    label + (note ? ` (${note})` : "") + (minor === undefined ? "" : `: ${formatMoney(minor, currency)}`);
  const text = blocks
    .filter(({ rows }) => rows.length > 0)
    .map(({ heading = "", rows }) => [heading, ...rows.map(write)].join("\n").trim())
    .join("\n\n");
  // A mailto body needs CRLF line endings (RFC 6068, section 5).
  return `mailto:?subject=${encodeURIComponent(subject)}&body=${encodeURIComponent(text.replaceAll("\n", "\r\n"))}`;
}

/** Shows figures that can be printed or emailed. While it is mounted, the browser prints nothing else. */
export function Paper({ subject, ...figures }: FiguresProps & { subject: string }) {
  return (
    <>
      <Figures {...figures} />
      <FormFooter isPinned>
        <Button look="primary" onClick={() => print()}>{t`Print`}</Button>
        <div className={styles.chips}>
          <a href={mailAddress(subject, figures)}>{t`Send by email`}</a>
        </div>
      </FormFooter>
      {createPortal(
        <div className={styles.paper} data-testid="paper">
          <Figures {...figures} />
        </div>,
        document.body,
      )}
    </>
  );
}
