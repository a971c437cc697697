import { t } from "@lingui/core/macro";
import { useId, useState } from "react";
import { Button, ButtonLink } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { Select } from "~/components/field";
import { FileField } from "~/components/file-field";
import { ErrorState, Notice, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { LANGUAGES } from "~/client/languages.gen";
import { Hint, Section } from "~/components/staff/section";
import { accentProperties } from "~/lib/accent";
import { useBar, useChangeBar } from "~/lib/bar";
import { LANGUAGE_NAMES } from "~/lib/language";
import { describeError } from "~/lib/problem";
import { useChangeBarPicture, type Bar, type PictureRole } from "./api";
import styles from "./look.module.css";

const FIRST_COLOR = "#7c2230"; // The colour picker starts at the site's default accent.

/** The page for the menu's branding and translations. */
export function LookView({ bar }: { bar: string }) {
  const { data, isPending, error, refetch } = useBar(bar);
  if (isPending) return <Skeleton rows={4} label={t`Loading branding`} />;
  if (data === undefined) return <ErrorState error={error} onRetry={() => void refetch()} />;
  return (
    <>
      <LookPanel bar={data} />
      <Section
        title={t`Languages`}
        hint={t`Guests see the site in their own language. Add translations for your drinks, sections and ingredients.`}
        action={<ButtonLink to="/work/$bar/translations" params={{ bar }}>{t`Edit translations`}</ButtonLink>}
      />
    </>
  );
}

/** The colour, the pictures and the language of the menu. */
function LookPanel({ bar }: { bar: Bar }) {
  const change = useChangeBar(bar.slug);
  const [picked, setPicked] = useState<string | null>(null);
  const saved = bar.look.accent_color;
  const save = (accent_color: string) =>
    change.mutate(
      { accent_color },
      {
        onSuccess: () => {
          setPicked(null);
          showToast(t`Colour saved.`);
        },
      },
    );
  const id = useId();
  const color = picked ?? saved;
  // The section's own buttons show the colour as guests will get it.
  const preview = color !== null && { "data-accent": color, style: Object.fromEntries(accentProperties(color)) };
  return (
    <Section title={t`Branding`} {...preview}>
      <div className={styles.color}>
        <label htmlFor={id}>{t`Colour`}</label>
        <input
          id={id}
          type="color"
          value={color ?? FIRST_COLOR}
          onChange={(event) => setPicked(event.currentTarget.value)}
        />
        {picked !== null && picked !== saved && (
          <Button look="primary" disabled={change.isPending} onClick={() => save(picked)}>
            {t`Use this colour`}
          </Button>
        )}
        {saved !== null && picked === null && (
          <Button look="quiet" disabled={change.isPending} onClick={() => save("")}>
            {t`Reset colour`}
          </Button>
        )}
      </div>
      <Hint>{t`The shade is adjusted where needed to keep text readable.`}</Hint>
      <PictureChoice bar={bar} kind="logo" />
      <PictureChoice bar={bar} kind="photograph" />
      <Select
        label={t`Menu language`}
        value={bar.look.language ?? ""}
        options={[["", t`Not set`], ...LANGUAGES.map((language) => [language, LANGUAGE_NAMES[language]] as const)]}
        onChange={(language) => change.mutate({ language: language as (typeof LANGUAGES)[number] | "" })}
      />
      {change.isError && <Notice tone="bad">{describeError(change.error)}</Notice>}
    </Section>
  );
}

const PICTURE_WORDS = {
  logo: {
    choose: () => t`Upload logo`,
    remove: () => t`Remove logo`,
    question: () => t`Remove logo?`,
  },
  photograph: {
    choose: () => t`Upload cover photo`,
    remove: () => t`Remove cover photo`,
    question: () => t`Remove cover photo?`,
  },
} as const satisfies Record<PictureRole, Record<string, () => string>>;

function PictureChoice({ bar, kind }: { bar: Bar; kind: PictureRole }) {
  const change = useChangeBarPicture(bar.slug, kind);
  const words = PICTURE_WORDS[kind];
  const picture = bar.look[kind];
  return (
    <div className="cluster">
      <FileField
        label={change.isPending ? t`Uploading…` : words.choose()}
        accept="image/jpeg,image/png,image/webp"
        disabled={change.isPending}
        onFile={(file) => change.mutate(file)}
      />
      {picture !== null && <img src={picture.small} alt="" className={styles.picture} />}
      {picture !== null && (
        <ConfirmButton
          look="quiet"
          label={words.remove()}
          disabled={change.isPending}
          question={words.question()}
          answer={t`Yes, remove`}
          onConfirm={() => change.mutate(null)}
        >
          {t`This can’t be undone.`}
        </ConfirmButton>
      )}
      {change.isError && <Notice tone="bad">{describeError(change.error)}</Notice>}
    </div>
  );
}
