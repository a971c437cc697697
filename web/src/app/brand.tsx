import { Link } from "@tanstack/react-router";
import { lookOf, useCurrentBar } from "~/lib/bar-look";
import styles from "./brand.module.css";

/** Shows the current bar's logo and name, or BiteByte's if the bar has no logo. */
export function Brand() {
  const bar = useCurrentBar();
  const { logo } = lookOf(bar);
  if (bar !== null && logo !== null) {
    return (
      <Link to="/bars/$bar" params={{ bar: bar.slug }} className={styles.brand}>
        <img className={styles.logo} src={logo.small} width={logo.width} height={logo.height} alt="" />
        <span className={styles.name}>{bar.name}</span>
      </Link>
    );
  }
  return (
    <Link to="/" className={styles.brand}>
      <svg viewBox="0 0 32 32" width="30" height="30" aria-hidden="true">
        <path d="M8 11.2h16c-1 3.3-3.9 5-8 5s-7-1.7-8-5Z" fill="var(--accent)" />
        <path
          d="M6 7.5h20c0 6.3-4.2 10-10 10S6 13.8 6 7.5Zm10 10V26m-5 0h10"
          fill="none"
          stroke="currentColor"
          strokeWidth="1.8"
          strokeLinecap="round"
          strokeLinejoin="round"
        />
      </svg>
      <span className={styles.name}>BiteByte</span>
    </Link>
  );
}
