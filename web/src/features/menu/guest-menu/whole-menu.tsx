import { memo } from "react";
import type { MenuTranslator, ShownName } from "~/lib/translations";
import { DrinkList, type DrawRow } from "./drink-list";
import { sectionId, type Sections } from "./search";
import { useRestoredScroll } from "./use-kept-place";
import styles from "./menu.module.css";

interface WholeMenuProps {
  sections: Sections;
  words: MenuTranslator;
  row: DrawRow;
}

/** All sections, as the bar has arranged them. */
export const WholeMenu = memo(function WholeMenu({ sections, words, row }: WholeMenuProps) {
  useRestoredScroll();
  return sections.map((section, index) => (
    <section
      key={section.name}
      id={sectionId(index)}
      data-index={index}
      className={styles.section}
      aria-labelledby={`${sectionId(index)}-title`}
    >
      <h2 id={`${sectionId(index)}-title`} className={styles.heading}>
        <SectionName name={words.nameOf(section)} />
      </h2>
      <DrinkList drinks={section.products} row={row} isFirst={index === 0} />
    </section>
  ));
});

export function SectionName({ name }: { name: ShownName }) {
  return <span lang={name.lang}>{name.text}</span>;
}
