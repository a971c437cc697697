import { t } from "@lingui/core/macro";
import { useState, type ReactNode } from "react";
import { Notice } from "~/components/states";
import {
  AS_IT_IS,
  describeUnfit,
  exportAddress,
  useCommit,
  usePreview,
  type MenuImport,
  type ReadingOptions,
} from "./api";
import { FileDrop } from "./file-drop";
import { isInDoubt } from "./letters";
import { LettersForm } from "./letters-form";
import { Preview } from "./preview";
import { Published } from "./published";
import { describeRefusal } from "./refusal";
import { TEMPLATE_CSV } from "./template";
import styles from "./upload.module.css";

const TEMPLATE_ADDRESS = `data:text/csv;charset=utf-8,${encodeURIComponent(TEMPLATE_CSV)}`;

/** The menu as a file: in, with a look before it counts, and out. */
export function UploadView({ bar, next }: { bar: string; next: ReactNode }) {
  const [file, setFile] = useState<File | null>(null);
  const [options, setOptions] = useState<ReadingOptions>(AS_IT_IS);
  const [shown, setShown] = useState<MenuImport | null>(null); // Stays while the file is read again.
  const preview = usePreview(bar);
  const commit = useCommit(bar);
  const unfit = file === null ? null : describeUnfit(file);

  const choose = (chosen: File) => {
    setFile(chosen);
    commit.reset();
    preview.reset();
    setOptions(AS_IT_IS);
    setShown(null);
    if (describeUnfit(chosen) === null) preview.mutate({ file: chosen, options: AS_IT_IS }, { onSuccess: setShown });
  };
  const readAgain = (changed: ReadingOptions) => {
    setOptions(changed);
    // What was read with other letters must not be published instead.
    const onError = () => changed.codePage !== options.codePage && setShown(null);
    if (file !== null) preview.mutate({ file, options: changed }, { onSuccess: setShown, onError });
  };
  const discard = () => {
    setFile(null);
    setShown(null);
    preview.reset();
    commit.reset();
  };
  const isDoubtful = isInDoubt(preview.error);
  const isPreviewing = shown !== null && !commit.isSuccess;

  return (
    <div className={styles.upload}>
      {commit.isSuccess && <Published bar={bar} menu={commit.data} />}
      {commit.isSuccess && next}
      {isPreviewing && file !== null ? (
        <Preview
          fileName={file.name}
          preview={shown}
          options={options}
          isReading={preview.isPending}
          isCommitting={commit.isPending}
          error={commit.error}
          onReadAgain={readAgain}
          onCommit={() => commit.mutate(shown)}
          onDiscard={discard}
        />
      ) : (
        <FileDrop isBusy={preview.isPending} onFile={choose} />
      )}
      {unfit !== null && <Notice tone="bad">{unfit}</Notice>}
      {preview.isError && !isDoubtful && (
        <Notice tone="bad">
          {describeRefusal(preview.error).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </Notice>
      )}
      {!isPreviewing && isDoubtful && (
        <LettersForm
          codePage={options.codePage}
          names={[]}
          onChoose={(codePage) => readAgain({ ...options, codePage })}
        />
      )}
      {!isPreviewing && <Downloads bar={bar} />}
      <section className={styles.formats}>
        <h2>{t`File format`}</h2>
        <p>
          {t`You can also import a saved recipe web page, a Bar Assistant export or drinks from TheCocktailDB. These don’t include prices.`}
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
      </section>
    </div>
  );
}

function Downloads({ bar }: { bar: string }) {
  return (
    <section className={styles.formats}>
      <h2>{t`Export your menu`}</h2>
      <p>{t`Includes all recipes. Edit the file in a spreadsheet, then upload it above.`}</p>
      <p className={styles.actions}>
        <a href={exportAddress(bar, "xlsx")} download>
          {t`Spreadsheet (Excel)`}
        </a>
        <a href={exportAddress(bar, "csv")} download>
          {t`CSV`}
        </a>
        <a href={exportAddress(bar, "json")} download>
          {t`JSON`}
        </a>
      </p>
    </section>
  );
}
