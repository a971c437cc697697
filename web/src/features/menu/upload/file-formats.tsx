import { t } from "@lingui/core/macro";
import { DownloadLink } from "~/components/button";
import { Section } from "~/components/staff/section";
import { exportAddress } from "./api";
import { describeLimits } from "./source";
import styles from "./upload.module.css";

/** A template menu with two drinks. */
const TEMPLATE_CSV = `section,product,description,price,ingredient,amount,unit,optional
Sours,Daiquiri,"Rum, lime and sugar: nothing to hide behind.",9.50,White rum,60,ml,
,,,,Lime juice,25,ml,
,,,,Sugar syrup,15,ml,
Long drinks,Gin and tonic,,8.00,Gin,50,ml,
,,,,Tonic water,150,ml,
,,,,Lime wheel,1,piece,yes
`;

// With a byte order mark, Excel keeps the file in UTF-8 when the user fills it in and saves it.
const TEMPLATE_ADDRESS = `data:text/csv;charset=utf-8,${encodeURIComponent(`\ufeff${TEMPLATE_CSV}`)}`;

export function FileFormat() {
  return (
    <Section title={t`File format`}>
      <p>
        {t`Item exports from Square, Loyverse, SumUp, Zettle, Shopify and WooCommerce can be imported as they are.`}
      </p>
      <p>
        {t`You can also import a saved recipe web page, drinks from TheCocktailDB, or an export from Bar Assistant, Mealie, Nextcloud Cookbook, Paprika or Tandoor. These don’t include prices.`}
      </p>
      <p>
        {t`For a whole collection, choose a ZIP archive or several files: Markdown, text, JSON or YAML recipes, with their photos.`}{" "}
        {describeLimits()}
      </p>
      <p>
        {t`Use any spreadsheet, with one row per ingredient. Put the section and price on each drink’s first row. Write amounts as you would in a recipe: 1 1/2 oz, 2–3 dashes, juice of ½.`}
      </p>
      {/* It scrolls sideways on a phone, so the keyboard must reach it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <pre className={styles.example} tabIndex={0} role="region" aria-label={t`Example`}>
        {TEMPLATE_CSV}
      </pre>
      <p>
        <a href={TEMPLATE_ADDRESS} download="menu-template.csv">
          {t`Download this example`}
        </a>
      </p>
    </Section>
  );
}

export function Downloads({ bar }: { bar: string }) {
  return (
    <Section
      title={t`Export your menu`}
      hint={t`Includes hidden, archived and unpriced drinks. Edit the file in a spreadsheet, then upload it above.`}
    >
      <p className="cluster">
        <DownloadLink href={exportAddress(bar, "xlsx")}>{t`Spreadsheet (Excel)`}</DownloadLink>
        <DownloadLink href={exportAddress(bar, "csv")}>{t`CSV`}</DownloadLink>
        <DownloadLink href={exportAddress(bar, "json")}>{t`JSON`}</DownloadLink>
        <DownloadLink href={exportAddress(bar, "zip")}>{t`With photos (ZIP)`}</DownloadLink>
      </p>
      <p>{t`Only JSON and ZIP include sources, your ratings and notes, drink translations and ingredient settings.`}</p>
      <p>{t`Stock levels, batch recipes and price rules are only in a backup.`}</p>
    </Section>
  );
}
