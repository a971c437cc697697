import { t } from "@lingui/core/macro";
import { useEffect, useRef, useState } from "react";
import type { MenuTranslator } from "~/lib/translations";
import { jumpTo } from "./jump";
import { SectionName } from "./whole-menu";
import type { Sections } from "./search";
import { sectionId } from "./search";
import styles from "./section-nav.module.css";

/** Links to the menu's sections, and highlights the one in view. */
export function SectionNav({ sections, words }: { sections: Sections; words: MenuTranslator }) {
  const [current, setCurrent] = useState(0);
  const centred = useRef(current);
  const list = useRef<HTMLUListElement>(null);

  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        for (const entry of entries) {
          if (entry.isIntersecting) setCurrent(Number((entry.target as HTMLElement).dataset.index));
        }
      },
      { rootMargin: "-32% 0px -67% 0px" },
    );
    sections.forEach((_, index) => {
      const section = document.getElementById(sectionId(index));
      if (section !== null) observer.observe(section);
    });
    return () => observer.disconnect();
  }, [sections]);

  useEffect(() => {
    if (current === centred.current) return; // Measuring would force a layout.
    centred.current = current;
    const chip = list.current?.children[current] as HTMLElement | undefined;
    if (chip === undefined || list.current === null) return;
    list.current.scrollTo({ left: chip.offsetLeft - list.current.clientWidth / 2 + chip.clientWidth / 2 });
  }, [current]);

  return (
    <nav aria-label={t`Menu sections`} className={styles.nav}>
      <ul ref={list} className={styles.list}>
        {sections.map((section, index) => (
          <li key={section.name}>
            <button
              type="button"
              className={styles.chip}
              aria-current={index === current ? "true" : undefined}
              onClick={() => jumpTo(document.getElementById(sectionId(index)))}
            >
              <SectionName name={words.nameOf(section)} />
            </button>
          </li>
        ))}
      </ul>
    </nav>
  );
}
