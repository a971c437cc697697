import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { ALLERGENS, nameAllergen, type Allergen } from "~/lib/allergens";
import { ALL_TASTES, isTaste, nameTag } from "~/lib/tastes";
import type { Menu } from "./api";
import type { Search } from "./search";
import { understoodIn, useMenuSearch } from "./search-api";
import { searchLocally } from "./search-here";
import styles from "./filters.module.css";

const TAGS_SHOWN_MAX = 12;

interface FiltersProps {
  bar: string;
  menu: Menu;
  search: Search;
  onChange(search: Search): void;
}

/**
 * The search filters. What the search words avoid shows as filters that are on.
 *
 * Every allergen is offered, because an undeclared drink or an option may have one that no label shows. Of the tags,
 * only those in the current results are.
 */
export default function Filters({ bar, menu, search, onChange }: FiltersProps) {
  const answer = useMenuSearch(bar, search, true);
  const isAnswered = answer.data !== undefined && !answer.isError && !answer.isPaused;
  const found = isAnswered
    ? (answer.data.facets.tag ?? []).map(({ value }) => value)
    : searchLocally(menu, search).flatMap(({ tags }) => tags);
  // Selected filters stay visible, even if no result has them.
  const offered = [...new Set([...search.tags, ...found])];
  const tags = [
    ...ALL_TASTES.filter((taste) => offered.includes(taste)),
    ...offered.filter((tag) => !isTaste(tag)).slice(0, Math.max(TAGS_SHOWN_MAX, search.tags.length)),
  ];
  const understood = understoodIn(answer);
  const typed = (understood?.without ?? []) as Allergen[];
  const without = [...new Set([...typed, ...search.without])];
  const isAlcoholFree = search.isAlcoholFree || understood?.alcohol_free === true;
  // The words would turn a filter on again. So they give way, and the rest of their filters stays.
  const withoutWords = { ...search, words: "", without, isAlcoholFree };
  const toggleAllergen = (allergen: Allergen) => {
    const base = typed.includes(allergen) ? withoutWords : search;
    onChange({ ...base, without: toggled(base.without, allergen) });
  };
  const onMenu = new Set(menu.sections.flatMap(({ products }) => products.flatMap(({ allergens }) => allergens)));
  const allergens = new Set([...without, ...ALLERGENS.filter((one) => onMenu.has(one)), ...ALLERGENS]);
  return (
    <div id="menu-filters" role="group" aria-label={t`Show only`}>
      {/* A new row starts unscrolled, with the filters that are on in view. */}
      <div key={typed.join()} className={styles.filters}>
        {understood?.without_ingredients.map((name) => (
          <Chip key={name} isOn onToggle={() => onChange(withoutWords)}>
            {t`No ${name}`}
          </Chip>
        ))}
        {[...allergens].map((one) => (
          <Chip key={one} isOn={without.includes(one)} onToggle={() => toggleAllergen(one)}>
            {describeAvoided(one)}
          </Chip>
        ))}
      </div>
      <div className={styles.filters}>
        <Chip
          isOn={isAlcoholFree}
          onToggle={() =>
            onChange({ ...(understood?.alcohol_free ? withoutWords : search), isAlcoholFree: !isAlcoholFree })
          }
        >
          {t`Alcohol-free`}
        </Chip>
        <Chip isOn={search.isAvailable} onToggle={() => onChange({ ...search, isAvailable: !search.isAvailable })}>
          {t`Available now`}
        </Chip>
        {tags.map((tag) => (
          <Chip
            key={tag}
            isOn={search.tags.includes(tag)}
            onToggle={() => onChange({ ...search, tags: toggled(search.tags, tag) })}
          >
            {nameTag(tag)}
          </Chip>
        ))}
      </div>
    </div>
  );
}

function describeAvoided(allergen: Allergen): string {
  const name = nameAllergen(allergen);
  return t`No ${name}`;
}

function toggled<T>(values: readonly T[], value: T): T[] {
  return values.includes(value) ? values.filter((one) => one !== value) : [...values, value];
}

function Chip({ isOn, onToggle, children }: { isOn: boolean; onToggle(): void; children: ReactNode }) {
  return (
    <button type="button" className={styles.chip} aria-pressed={isOn} onClick={onToggle}>
      {children}
    </button>
  );
}
