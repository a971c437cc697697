import { plural, t } from "@lingui/core/macro";
import { useMemo, useState } from "react";
import { LANGUAGES } from "~/client/languages.gen";
import { Input, Select } from "~/components/field";
import { FilterBar } from "~/components/staff/filter-bar";
import { Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { useBar } from "~/lib/bar";
import { LANGUAGE_NAMES, useLanguage } from "~/lib/language";
import { useGuestMenu, useSaveTranslations, useTranslations, type TranslatedText } from "./api";
import { missingFirst, nameIn, type Names } from "./translations";
import styles from "./look.module.css";

const NAME_LENGTH_MAX = 100; // This matches the API's limit.

/** Edits the translations of section and ingredient names. */
export function TranslationsView({ bar }: { bar: string }) {
  const menu = useGuestMenu(bar);
  const translations = useTranslations(bar);
  const reader = useLanguage();
  const own = useBar(bar).data?.look.language ?? reader; // The default is the user's own language.
  const others = LANGUAGES.filter((language) => language !== own);
  const [locale, setLocale] = useState<string | null>(null);
  const texts = useMemo(() => {
    const sections = menu.data?.sections ?? [];
    const ingredients = sections.flatMap(({ products }) => products.flatMap((drink) => drink.ingredients));
    const groups = sections.flatMap(({ products }) => products.flatMap((drink) => drink.choices?.groups ?? []));
    const choices = [...groups, ...groups.flatMap(({ options }) => options)].map(({ name }) => name);
    const glasses = sections.flatMap(({ products }) => products.flatMap(({ glass }) => glass || []));
    return [...new Set([...sections.map(({ name }) => name), ...ingredients, ...choices, ...glasses])];
  }, [menu.data]);
  if (menu.isPending || translations.isPending) return <Skeleton rows={6} label={t`Loading translations`} />;
  if (menu.data === undefined) return <ErrorState error={menu.error} onRetry={() => void menu.refetch()} />;
  if (translations.data === undefined)
    return <ErrorState error={translations.error} onRetry={() => void translations.refetch()} />;
  if (texts.length === 0)
    return (
      <EmptyState title={t`Nothing to translate yet`}>
        <p>{t`Add drinks to your menu, then translate them here.`}</p>
      </EmptyState>
    );
  const chosen = locale ?? others[0] ?? "en";
  return (
    <>
      <FilterBar>
        <Select
          label={t`Translate into`}
          value={chosen}
          options={others.map((language) => [language, LANGUAGE_NAMES[language]])}
          onChange={setLocale}
        />
      </FilterBar>
      <NamesForm key={chosen} bar={bar} locale={chosen} texts={texts} items={translations.data} />
    </>
  );
}

interface NamesFormProps {
  bar: string;
  locale: string;
  texts: readonly string[];
  items: readonly TranslatedText[];
}

function NamesForm({ bar, locale, texts, items }: NamesFormProps) {
  const [typed, setTyped] = useState<Names>({});
  const save = useSaveTranslations(bar);
  // Sort by the translations that the form opened with, so that saving moves no row.
  const [openedItems] = useState(items);
  const rows = useMemo(
    () => missingFirst(texts, (text) => nameIn(openedItems, text, locale) !== ""),
    [texts, openedItems, locale],
  );
  // Use `hasOwn`, because a name such as "constructor" is a property of every object.
  const shown = (text: string) => (Object.hasOwn(typed, text) ? typed[text] : nameIn(items, text, locale));
  const missing = rows.filter((text) => shown(text) === "").length;
  const count = Object.keys(typed).length;
  const onSuccess = () => {
    setTyped({});
    showToast(t`Translations saved.`);
  };
  return (
    <Form
      isPinned
      submit={count === 0 ? t`Save` : plural(count, { one: "Save # translation", other: "Save # translations" })}
      status={save}
      isDisabled={count === 0}
      onSubmit={() => save.mutate({ locale, names: typed }, { onSuccess })}
    >
      <p role="status">
        {missing === 0
          ? t`Everything is translated.`
          : plural(missing, {
              one: "# translation is missing. Guests see the original name.",
              other: "# translations are missing. Guests see the original names.",
            })}
      </p>
      <List>
        {rows.map((text) => (
          <ListRow
            key={text}
            title={text}
            end={
              <div className={styles.translation}>
                <Input
                  lang={locale}
                  aria-label={t`Translation of ${text}`}
                  maxLength={NAME_LENGTH_MAX}
                  value={shown(text)}
                  onChange={(event) => setTyped({ ...typed, [text]: event.currentTarget.value })}
                />
              </div>
            }
          />
        ))}
      </List>
    </Form>
  );
}
