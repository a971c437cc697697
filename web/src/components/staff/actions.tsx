import { t } from "@lingui/core/macro";
import { createLink, Link, type LinkProps } from "@tanstack/react-router";
import { useId, useState, type ReactNode } from "react";
import { Button } from "react-aria-components/Button";
import { Menu, MenuItem, MenuTrigger } from "react-aria-components/Menu";
import { Popover } from "react-aria-components/Popover";
import { AriaLocale } from "~/components/aria-locale";
import { ConfirmDialog, type Confirmation } from "~/components/confirm-button";
import { Icon } from "~/components/icon";
import styles from "./actions.module.css";

export type Destination = Pick<LinkProps, "to" | "params" | "search" | "hash" | "target">;

/** A link to follow or a function to call. */
export type Target = { link: Destination; onAction?: never } | { link?: never; onAction(): void };

export type Action = Target & {
  label: string;
  isDanger?: boolean;
  isDisabled?: boolean;
  /** A confirmation to ask for before `onAction` is called. */
  confirm?: Confirmation | undefined;
};

/** Entries that are not actions are skipped, so that a list can contain `isOwner && {…}`. */
export type Actions = readonly (Action | false | null | undefined)[];

const LinkItem = createLink(MenuItem);

/** A "⋯" button with a menu. `name` is the row that it belongs to. Renders nothing without actions. */
export function ActionMenu({ name, actions }: { name?: string | undefined; actions: Actions }) {
  const [askedLabel, setAskedLabel] = useState<string | null>(null);
  const shown = actions.filter((action) => !!action);
  const asked = shown.find(({ label }) => label === askedLabel);
  if (shown.length === 0) return null;
  return (
    <AriaLocale>
      <MenuTrigger>
        <Button className={styles.trigger ?? ""} aria-label={name ? t`Actions for ${name}` : t`More actions`}>
          <Icon name="dots" />
        </Button>
        <Popover className={styles.popover ?? ""} placement="bottom end">
          <Menu className={styles.menu ?? ""}>
            {shown.map(({ label, link, onAction, confirm, isDanger, isDisabled = false }) => {
              const item = { id: label, className: styles.item ?? "", "data-danger": isDanger, isDisabled };
              return link === undefined ? (
                <MenuItem key={label} {...item} onAction={confirm ? () => setAskedLabel(label) : onAction}>
                  {label}
                </MenuItem>
              ) : (
                <LinkItem key={label} {...item} {...link}>
                  {label}
                </LinkItem>
              );
            })}
          </Menu>
        </Popover>
      </MenuTrigger>
      {asked?.confirm && (
        <ConfirmDialog {...asked.confirm} onConfirm={() => asked.onAction?.()} onClose={() => setAskedLabel(null)} />
      )}
    </AriaLocale>
  );
}

/** The result of tapping a row. `label` replaces the row's text as the control's name: "Edit Gin". */
export type RowTarget = Target & { label?: string; isDisabled?: boolean };

/** The main text of a row: a link or button if the row has a target. */
export function RowTitle({ target, children }: { target: RowTarget | false | undefined; children: ReactNode }) {
  const id = useId();
  if (!target)
    return (
      <div className={styles.title}>
        <div>{children}</div>
      </div>
    );
  const { label, link, onAction, isDisabled } = target;
  const shared = {
    className: styles.title,
    "data-row-target": true,
    "aria-label": label,
    "aria-describedby": label === undefined ? undefined : id,
    children: <span id={id}>{children}</span>,
  };
  return link === undefined ? (
    <button type="button" {...shared} disabled={isDisabled} onClick={onAction} />
  ) : (
    <Link {...shared} {...link} />
  );
}

/** Passes a tap on a row to its title, unless it was meant for another control or for a dialog of the row. */
export function forwardRowClick({ target, currentTarget: row }: { target: EventTarget; currentTarget: HTMLElement }) {
  if (target instanceof Element && row.contains(target) && !target.closest("a, button, input, select, label, details"))
    row.querySelector<HTMLElement>("[data-row-target]")?.click();
}
