import { useEffect, type ReactNode } from "react";
import styles from "./page.module.css";

interface PageProps {
  title: string;
  /** Above the title: where this page belongs. */
  eyebrow?: ReactNode;
  /** Beside the title. */
  actions?: ReactNode;
  width?: "narrow" | "middle" | "wide";
  children: ReactNode;
}

interface MainProps {
  /** `full` is for what is read from afar, and has no heading but its own. */
  width: "narrow" | "middle" | "wide" | "full";
  children: ReactNode;
}

/** The content of the page, where the skip link leads. */
export function Main({ width, children }: MainProps) {
  return (
    <main id="main" tabIndex={-1} className={`${styles.page} ${styles[width]}`}>
      {children}
    </main>
  );
}

/** A page with its heading; the tab gets the same title. */
export function Page({ title, eyebrow, actions, width = "middle", children }: PageProps) {
  useDocumentTitle(title);
  return (
    <Main width={width}>
      <header className={styles.header}>
        <div>
          {eyebrow !== undefined && <p className={styles.eyebrow}>{eyebrow}</p>}
          <h1 className={styles.title}>{title}</h1>
        </div>
        {actions}
      </header>
      {children}
    </Main>
  );
}

let pageTitle = "";
let decorate: ((title: string) => string) | undefined;

function showTitle(): void {
  document.title = `${decorate?.(pageTitle) ?? pageTitle} · BiteByte`;
}

export function useDocumentTitle(title: string): void {
  useEffect(() => {
    pageTitle = title;
    showTitle();
  }, [title]);
}

/** Passes the title of this page and all later ones through `next`, until it is called without one. */
export function decorateTitle(next?: typeof decorate): void {
  decorate = next;
  showTitle();
}
