import { useEffect, type ReactNode } from "react";
import styles from "./page.module.css";

interface PageProps {
  title: string;
  /** A line above the title, such as the bar's name. */
  eyebrow?: ReactNode;
  /** Controls next to the title. */
  actions?: ReactNode;
  width?: "narrow" | "middle" | "wide";
  children: ReactNode;
}

interface MainProps {
  /** `full` has no maximum width and little padding, for pages that lay out their own heading. */
  width: "narrow" | "middle" | "wide" | "full";
  children: ReactNode;
}

/** The page's `<main>` element, which is the target of the skip link. */
export function Main({ width, children }: MainProps) {
  return (
    <main id="main" tabIndex={-1} className={`${styles.page} ${styles[width]}`}>
      {children}
    </main>
  );
}

/** A page with a heading, which is also used as the document's title. */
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

/** Applies `next` to the document's title on this and later pages. Call it without an argument to stop. */
export function decorateTitle(next?: typeof decorate): void {
  decorate = next;
  showTitle();
}
