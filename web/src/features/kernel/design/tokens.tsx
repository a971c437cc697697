import styles from "./design.module.css";

/** Pairs of text and background colours. Each has a contrast ratio of at least 4.5:1 in both themes. */
const PAIRS = [
  ["--text", "--page"],
  ["--text-muted", "--page"],
  ["--text", "--surface"],
  ["--text-muted", "--surface-raised"],
  ["--accent-strong", "--page"],
  ["--on-accent", "--accent"],
  ["--good", "--surface"],
  ["--warn", "--surface"],
  ["--bad", "--surface"],
] as const;

const SIZES = ["xs", "s", "m", "l", "xl", "2xl", "3xl", "4xl"] as const;
const SPACES = ["3xs", "2xs", ...SIZES] as const;

/** Shows the names and values of `styles/tokens.css` in the current theme. */
export function Tokens() {
  return (
    <section aria-labelledby="tokens">
      <h2 id="tokens">Colour, type and space</h2>
      <ul className={styles.row}>
        {PAIRS.map(([text, surface]) => (
          <li key={`${text} ${surface}`} className={styles.pair} data-text={text} data-surface={surface}>
            <strong>Aa 12.50</strong>
            <code>
              {text}
              <br />
              {surface}
            </code>
          </li>
        ))}
      </ul>
      <ul className={styles.row}>
        {SIZES.map((size) => (
          <li key={size} className={styles.sample}>
            <span style={{ fontSize: `var(--size-${size})` }}>Aa</span>
            <code>--size-{size}</code>
          </li>
        ))}
      </ul>
      <ul className={styles.row}>
        {SPACES.map((space) => (
          <li key={space} className={styles.sample}>
            <span className={styles.space} style={{ width: `var(--space-${space})` }} />
            <code>--space-{space}</code>
          </li>
        ))}
      </ul>
      <p className={styles.display}>A drink has a name worth reading</p>
      <p>Body text uses the system font.</p>
    </section>
  );
}
