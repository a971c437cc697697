import { Link, useRouter } from "@tanstack/react-router";
import type { MouseEvent, ReactNode } from "react";
import { Icon } from "~/components/icon";
import { Main, useDocumentTitle } from "~/components/page";
import { ActionMenu, type Actions, type Destination } from "./actions";
import styles from "./staff-page.module.css";

interface BackProps {
  label: string;
  link: Destination;
  /** Returns to the previous page if there is one, for a page that is opened from several. */
  prefersHistory?: boolean;
}

function Back({ label, link, prefersHistory = false }: BackProps) {
  const { history } = useRouter();
  const goBack = (event: MouseEvent) => {
    if (!prefersHistory || !history.canGoBack()) return;
    event.preventDefault();
    history.back();
  };
  return (
    <Link {...link} activeOptions={{ exact: true }} className={styles.back} aria-label={label} onClick={goBack}>
      <Icon name="back" />
    </Link>
  );
}

interface PageHeaderProps {
  title: string;
  /** A link to the parent page, for pages that are not in the navigation. */
  back?: BackProps | undefined;
  /** The button for the page's primary action. */
  primary?: ReactNode;
  /** All other actions, which go into the "⋯" menu. */
  menu?: Actions | undefined;
}

export function PageHeader({ title, back, primary, menu }: PageHeaderProps) {
  return (
    <header className={styles.header} data-has-primary={Boolean(primary)}>
      <div className={styles.heading}>
        {back && <Back {...back} />}
        <h1>{title}</h1>
      </div>
      <div className={styles.actions}>
        {primary}
        {menu && <ActionMenu actions={menu} />}
      </div>
    </header>
  );
}

interface StaffPageProps extends PageHeaderProps {
  width?: "middle" | "wide";
  children: ReactNode;
}

/** The frame of a staff page. It sets the document's title and spaces its children evenly. */
export function StaffPage({ width = "middle", children, ...header }: StaffPageProps) {
  useDocumentTitle(header.title);
  return (
    <Main width="full">
      <div className={styles.page} data-width={width}>
        <PageHeader {...header} />
        {children}
      </div>
    </Main>
  );
}
