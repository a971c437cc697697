import { t } from "@lingui/core/macro";
import { Link, useRouter } from "@tanstack/react-router";
import { Button } from "react-aria-components/Button";
import { ListBox, ListBoxItem } from "react-aria-components/ListBox";
import { Popover } from "react-aria-components/Popover";
import { Select, SelectValue } from "react-aria-components/Select";
import { AriaLocale } from "~/components/aria-locale";
import { samePageAt } from "./same-page";
import styles from "./bar-switch.module.css";

interface BarSwitchProps {
  /** The bar's slug or id, as it appears in the URL. */
  bar: string;
  bars: readonly { id: string; slug: string; name: string }[];
}

/** Switches to the same page of another bar. */
export default function BarSwitch({ bar, bars }: BarSwitchProps) {
  const router = useRouter();
  const current = bars.find(({ id, slug }) => bar === slug || bar === id);
  return (
    <nav className={styles.place} aria-label={t`Your bars`}>
      <AriaLocale>
        <Select
          aria-label={t`Bar`}
          selectedKey={current?.slug ?? null}
          onSelectionChange={(slug) => {
            if (slug !== null && slug !== current?.slug)
              router.history.push(samePageAt(router.state.location.pathname, String(slug)));
          }}
        >
          <Button className={styles.button ?? ""}>
            <SelectValue />
            <span aria-hidden="true">▾</span>
          </Button>
          <Popover className={styles.options ?? ""}>
            <ListBox items={bars}>
              {({ slug, name }) => (
                <ListBoxItem id={slug} textValue={name} className={styles.option ?? ""}>
                  {name}
                </ListBoxItem>
              )}
            </ListBox>
          </Popover>
        </Select>
      </AriaLocale>
      <Link to="/work" className={styles.all}>
        {t`All bars today`}
      </Link>
    </nav>
  );
}
