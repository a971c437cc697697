import { t } from "@lingui/core/macro";
import { useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import styles from "./dialog.module.css";

interface ConfirmButtonProps {
  /** The button's text. `description` is its accessible name, which tells similar buttons apart. */
  label: string;
  description?: string;
  look?: "quiet" | "danger";
  disabled?: boolean;
  question: string;
  /** The label of the button that confirms. */
  answer: string;
  onConfirm(): void;
  /** The explanation of the consequences. */
  children: ReactNode;
  /** An extra input in the confirmation dialog. */
  field?: ReactNode;
}

/** A button that asks for confirmation before an irreversible action. */
export function ConfirmButton({
  label,
  description,
  look = "danger",
  disabled = false,
  question,
  answer,
  onConfirm,
  children,
  field,
}: ConfirmButtonProps) {
  const [isAsking, setIsAsking] = useState(false);
  return (
    <>
      <Button
        look={look}
        disabled={disabled}
        aria-label={description}
        aria-haspopup="dialog"
        onClick={() => setIsAsking(true)}
      >
        {label}
      </Button>
      {isAsking && (
        <ConfirmDialog {...{ question, answer, field, onConfirm }} text={children} onClose={() => setIsAsking(false)} />
      )}
    </>
  );
}

export interface Confirmation {
  question: string;
  /** The label of the button that confirms. */
  answer: string;
  /** The explanation of the consequences. */
  text: ReactNode;
  field?: ReactNode;
}

type ConfirmDialogProps = Confirmation & { onConfirm(): void; onClose(): void };

export function ConfirmDialog({ question, answer, text, field, onConfirm, onClose }: ConfirmDialogProps) {
  const confirm = () => {
    onClose();
    onConfirm();
  };
  return (
    <Dialog title={question} onClose={onClose}>
      <div className={styles.question}>
        <p>{text}</p>
        {field}
        <Button look="primary" large wide onClick={confirm}>
          {answer}
        </Button>
        <Button look="quiet" wide onClick={onClose}>
          {t`Go back`}
        </Button>
      </div>
    </Dialog>
  );
}
