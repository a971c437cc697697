import { t } from "@lingui/core/macro";
import type { Ref } from "react";
import { Icon } from "~/components/icon";
import { afterPaint } from "~/lib/after-paint";
import styles from "./menu.module.css";

interface SearchFieldProps {
  ref: Ref<HTMLInputElement>;
  /** Hears what is in the field, once that is on the screen. */
  onWords(words: string): void;
}

/** The letter first, then the drinks: the browser keeps the text, so a key costs no drawing of ours. */
export function SearchField({ ref, onWords }: SearchFieldProps) {
  return (
    <search className={styles.search}>
      <Icon name="search" />
      <input
        ref={ref}
        type="search"
        aria-label={t`Search the menu`}
        placeholder={t`Drink or ingredient`}
        maxLength={100}
        onChange={({ currentTarget }) => afterPaint(() => onWords(currentTarget.value))}
      />
    </search>
  );
}
